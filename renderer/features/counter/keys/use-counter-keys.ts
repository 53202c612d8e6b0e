import { useLayoutEffect } from 'react'
import { isInPart } from '../tender/use-own-keys'
import { carryOut } from './commands'
import { keepKeysInTurn } from './in-turn'
import type { CommandName } from './key-table'
import { commandOf, focusPlace } from './keys'

/** What says how many tickets, or how much cash. */
const choosing = new Set<CommandName>(['price', 'takeAway', 'type'])

/** Listens to the keyboard for the counter, as long as it is on the screen. */
export function useCounterKeys(): void {
  // Before anybody sees the counter: a practised hand presses its keys at once.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      // A part that took the key for itself, such as the list of events, has the first word.
      if (event.defaultPrevented) return
      const focused = document.activeElement
      const command = commandOf(event, focusPlace(focused))
      if (!command) return
      event.preventDefault()
      // The hand is back at selling: the next Enter sells, and does not press what was pressed before, in the top bar or
      // here, nor do the next digits stand in a field of another task. A form that is open keeps its field.
      if (choosing.has(command.does) && focused instanceof HTMLElement && !isInPart(focused)) focused.blur()
      carryOut(command)
    }
    const stopKeeping = keepKeysInTurn()
    // Before the window's, where the shell keeps the browser from keys.
    document.addEventListener('keydown', onKeyDown)
    return () => {
      stopKeeping()
      document.removeEventListener('keydown', onKeyDown)
    }
  }, [])
}
