import { useEffect } from 'react'
import { useVisit } from '../state/visit'

/** Two touches within this time and distance are treated as an accidental double tap. */
const double = { withinMs: 500, withinPx: 24 }

/** Records the customer's last activity, and ignores the second half of a double tap if it would hit a different element. */
export function useTouches(): void {
  useEffect(() => {
    const ending = new AbortController()
    const options = { capture: true, signal: ending.signal }
    let last: { x: number; y: number; at: number; control: Element | null } | undefined
    const controlAt = (x: number, y: number) =>
      document.elementFromPoint(x, y)?.closest('button, input, select, [role=img]') ?? null

    function onClick(event: MouseEvent) {
      // A click from a keyboard or screen reader has no screen position.
      if (event.detail === 0) return
      const { clientX: x, clientY: y, timeStamp: at } = event
      const isDouble =
        last && at - last.at < double.withinMs && Math.hypot(x - last.x, y - last.y) < double.withinPx
      if (last && isDouble && controlAt(last.x, last.y) !== last.control) {
        event.preventDefault()
        event.stopPropagation()
      } else last = { x, y, at, control: controlAt(x, y) }
    }

    function onSign({ type }: Event) {
      if (type === 'keydown') last = undefined
      // While the "still there" prompt is open, only answering it resets the timer.
      if (!document.querySelector('dialog[open]')) useVisit.setState({ touchedAt: performance.now() })
    }

    window.addEventListener('click', onClick, options)
    for (const sign of ['pointerdown', 'keydown', 'click', 'input'])
      window.addEventListener(sign, onSign, options)
    return () => ending.abort()
  }, [])
}
