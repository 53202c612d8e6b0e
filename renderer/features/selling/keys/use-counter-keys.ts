import { useLayoutEffect } from 'react'
import { focusPlace } from '../../../ui/focus-place'
import { isInPart } from '../../../ui/use-own-keys'
import { carryOut } from './commands'
import { keepKeysInTurn } from './in-turn'
import type { KeyCommandName } from './key-table'
import { commandOf } from './keys'

/** The commands that enter tickets or cash. */
const choosing = new Set<KeyCommandName>(['price', 'takeAway', 'type'])

/** Handles the keyboard shortcuts while the counter is on screen. */
export function useCounterKeys(): void {
  // Listen before the first paint: a practised cashier presses keys at once.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      // A component that handled the key itself, such as the list of events, has priority.
      if (event.defaultPrevented) return
      const focused = document.activeElement
      const command = commandOf(event, focusPlace(focused))
      if (!command) return
      event.preventDefault()
      // The cashier is selling again, so remove the focus. Otherwise the next Enter would press the most recently used
      // button, and digits would go into an unrelated field. An open form keeps the focus.
      const isSelling = choosing.has(command.does) || event.altKey
      if (isSelling && focused instanceof HTMLElement && !isInPart(focused)) focused.blur()
      carryOut(command)
    }
    const stopKeeping = keepKeysInTurn()
    // Runs before the window's listener, in which the shell suppresses browser shortcuts.
    document.addEventListener('keydown', onKeyDown)
    return () => {
      stopKeeping()
      document.removeEventListener('keydown', onKeyDown)
    }
  }, [])
}
