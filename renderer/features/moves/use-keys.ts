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

// The first press may come on the page before, where it follows the link to a move. So no hook can listen for it.
window.addEventListener('keydown', notePress, { capture: true })
window.addEventListener('pointerdown', notePress, { capture: true })

/**
 * Runs a page's action for a key, wherever the focus is, unless the focused control uses that key itself.
 * A key that is held down counts once, except an arrow. So does a double press of Enter, which
 * would otherwise accept proposals that nobody has read.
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
