import { useEffect } from 'react'
import { createBursts, type Verdict } from '../../../ui/scanner/bursts'
import { readingsOf, roleOf } from '../../../ui/scanner/strokes'
import { collect } from '../state/service'
import { leave, useVisit } from '../state/visit'

/** A scanner reads a code again and again while it is held there. */
const sameScanMs = 5_000

/** On every screen of the foyer, a scanned code collects its order without a touch. */
export function useScanner(): void {
  useEffect(() => {
    const bursts = createBursts()
    let timer: ReturnType<typeof setTimeout> | undefined
    let last = { code: '', at: 0 }

    function settle(verdict: Verdict | undefined) {
      if (typeof verdict !== 'object') return
      // Fingers can be fast too. In a field, only a scanner's Enter tells the two apart.
      if (!verdict.isEnded && document.activeElement?.matches('[data-screen-keys]')) return
      const codes = readingsOf(verdict.codes[0] ?? []).map(({ text }) => text.slice(0, 400))
      const isAgain = codes[0] === last.code && performance.now() - last.at < sameScanMs
      last = { code: codes[0] ?? '', at: performance.now() }
      const { service } = useVisit.getState()
      if (isAgain || service?.is === 'working') return
      if (service) leave()
      void collect(codes)
    }

    function onKeyDown(event: KeyboardEvent) {
      const { verdict, waits } = bursts.press(event)
      settle(verdict)
      if (!waits) return
      // The scanner's Enter must not press the button that has the focus.
      if (roleOf(event) !== 'character') event.preventDefault()
      clearTimeout(timer)
      timer = setTimeout(() => settle(bursts.quiet()), bursts.patienceMs() + 5)
    }

    window.addEventListener('keydown', onKeyDown, { capture: true })
    return () => {
      clearTimeout(timer)
      window.removeEventListener('keydown', onKeyDown, { capture: true })
    }
  }, [])
}
