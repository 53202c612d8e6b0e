import { ScanBarcode, X } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { IconButton } from '../../ui/button'
import { classes } from '../../ui/classes'
import { floatingLook } from '../../ui/floating-look'
import { keepKeysForNextScreen, keysWaitFor } from '../../ui/next-screen'
import { closeOverlay, useOverlay } from '../../ui/overlay'
import type { ScannerBurst } from '../../ui/scanner/bursts'
import { useOpenedScans } from '../../ui/scanner/opened'
import { useScans } from '../../ui/scanner/use-scans'
import { appText } from '../../ui/text'
import { isScanIn } from './fields'
import { openScan } from './open-scan'

const shownForMs = 10_000

/** A busy computer may deliver a scan's first letters long before the rest. Those letters will then have opened a search. */
function closeSearchBegunBy({ codes }: ScannerBurst): void {
  const { open, onlyFinds, text } = useOverlay.getState()
  const typed = codes[0]?.map(({ key }) => key).join('')
  // The search text may also include an amount typed just before the scan.
  const isBegun = [text, text.replace(/^[\d., ]+/, '')].some(start => typed?.startsWith(start))
  if (open === 'palette' && onlyFinds && isBegun) closeOverlay()
}

/**
 * Opens a scanned code from any screen. If there is nothing to open, shows a notice with the code and what to do. Also
 * reports keystrokes that were lost after the scan.
 */
export function Scans() {
  const [, navigate] = useLocation()
  const [said, setSaid] = useState<string>()
  const scans = useRef(0)
  useScans(isScanIn, heard => {
    setSaid(undefined)
    closeSearchBegunBy(heard)
    const scan = ++scans.current
    const { hash } = window.location
    const isOpened = openScan(heard).then(opened => {
      if (opened === 'filled') return true
      // Do not navigate if the user has since scanned another code or moved to another screen.
      if (scans.current !== scan || window.location.hash !== hash) return false
      if ('path' in opened) {
        closeOverlay()
        useOpenedScans.setState(count => count + 1)
        navigate(opened.path)
      } else setSaid(opened.says)
      return 'path' in opened
    })
    keysWaitFor(isOpened)
  })
  useEffect(
    () =>
      keepKeysForNextScreen(() =>
        setSaid((why = appText.scans.tookLong) => `${why} ${appText.scans.keysForgotten}`),
      ),
    [],
  )
  useEffect(() => {
    if (said === undefined) return
    const timer = setTimeout(() => setSaid(undefined), shownForMs)
    return () => clearTimeout(timer)
  }, [said])
  if (said === undefined) return null
  return (
    <div
      role="alert"
      className={classes(
        floatingLook,
        'fixed top-14 right-[calc(var(--basket-width)_+_--spacing(2))] left-[calc(var(--list-width)_+_--spacing(2))] z-20 mx-auto flex w-fit items-center gap-2.5 border-warn-line bg-warn-soft py-2 pr-2 pl-3',
      )}
    >
      <ScanBarcode size={18} aria-hidden className="shrink-0 text-warn" />
      <p className="min-w-0 text-label">{said}</p>
      <IconButton label={appText.scans.dismiss} size="small" onClick={() => setSaid(undefined)}>
        <X size={16} aria-hidden />
      </IconButton>
    </div>
  )
}
