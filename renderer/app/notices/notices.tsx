import { X } from 'lucide-react'
import { useCallback, useEffect, useState } from 'react'
import { Link, useLocation } from 'wouter'
import { stoppedPhases } from '#shared/contract/system'
import { useTerminal } from '../../stores/terminal'
import { IconButton } from '../../ui/button'
import { Dot } from '../../ui/chip'
import { classes } from '../../ui/classes'
import { floatingLook } from '../../ui/floating-look'
import { appText } from '../text'
import { happened, type Notice } from './happened'

const shownForMs = 12_000
const shownAtOnce = 4
const healthPath = '/cluster/health'
/** These pages already show everything that a notice would say. */
const pagesThatTell = [healthPath, '/cluster/maintenance']

/**
 * Shows cluster notices on every screen, and as system notifications while the window is hidden. They appear at the
 * lower left, away from the cashier's buttons, and disappear by themselves.
 */
export function Notices() {
  const [shown, setShown] = useState<readonly Notice[]>([])
  const [location] = useLocation()
  const end = useCallback((gone: Notice) => setShown(notices => notices.filter(one => one !== gone)), [])
  useEffect(
    () =>
      useTerminal.subscribe(({ status }, before) => {
        const notices = happened(before.status, status)
        if (notices.length === 0) return
        notices.forEach(tellOutside)
        const isNew = new Set(notices.map(({ about }) => about))
        // While selling is stopped, a banner says why.
        const isStopped = status && stoppedPhases.includes(status.phase)
        setShown(old =>
          isStopped ? [] : [...old.filter(({ about }) => !isNew.has(about)), ...notices].slice(-shownAtOnce),
        )
      }),
    [],
  )
  return (
    <div
      role="status"
      className="pointer-events-none fixed bottom-3 left-3 z-20 w-[calc(var(--list-width)_-_--spacing(6))] print:hidden"
    >
      <ul hidden={pagesThatTell.includes(location)} className="grid gap-2">
        {shown.map(notice => (
          <Shown key={notice.about + notice.says} notice={notice} onEnd={end} />
        ))}
      </ul>
    </div>
  )
}

function Shown({ notice, onEnd }: { notice: Notice; onEnd(notice: Notice): void }) {
  const { tone, says } = notice
  useEffect(() => {
    const timer = setTimeout(() => onEnd(notice), shownForMs)
    return () => clearTimeout(timer)
  }, [notice, onEnd])
  return (
    <li className={classes(floatingLook, 'pointer-events-auto flex items-center gap-2.5 py-1.5 pr-1.5 pl-3')}>
      <Dot tone={tone} />
      <Link href={healthPath} className="min-w-0 grow">
        {says}
      </Link>
      <IconButton label={appText.notices.dismiss} size="small" onClick={() => onEnd(notice)}>
        <X size={15} aria-hidden />
      </IconButton>
    </li>
  )
}

/** Shows a system notification, if the user or the desktop application has permitted it. */
function tellOutside({ says }: Notice): void {
  if (document.hidden && 'Notification' in window && Notification.permission === 'granted')
    new Notification(appText.notices.title, { body: says })
}
