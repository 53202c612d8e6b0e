import { useLayoutEffect } from 'react'
import { type ByChord, entryFor } from '../../ui/chord'

const takesKeys =
  'input:not([type=checkbox], [type=radio]), textarea, select, [role$=dialog] *, [role=menu] *'
const takesEnter = 'button, a'

/** Two presses of Enter within this time, with no other key or click between them, count as one. */
const onePressMs = 500
let enterAt = Number.NEGATIVE_INFINITY
let isEnterAgain = false

function notePress(event: KeyboardEvent | PointerEvent): void {
  const isEnter = 'key' in event && event.key === 'Enter'
  isEnterAgain = isEnter && event.timeStamp - enterAt < onePressMs
  enterAt = isEnter ? event.timeStamp : Number.NEGATIVE_INFINITY
}

// Listen globally rather than in a hook, because the first press may be the one that follows the link from the previous
// page.
window.addEventListener('keydown', notePress, { capture: true })
window.addEventListener('pointerdown', notePress, { capture: true })

/**
 * Runs a page's action for a key, wherever the focus is, unless the focused control handles that key. Auto-repeat is
 * ignored except for the arrow keys. A double press of Enter counts once, so that it cannot accept unread proposals.
 */
export function useKeys(actions: ByChord<(() => unknown) | false>): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, repeat } = event
      if (event.defaultPrevented) return
      const focused = document.activeElement
      if (focused?.matches(takesKeys) || (key === 'Enter' && focused?.matches(takesEnter))) return
      const action = entryFor(actions, event)
      if (!action) return
      event.preventDefault()
      if (key === 'Enter' && isEnterAgain) return
      if (!repeat || key.startsWith('Arrow')) action()
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  })
}
