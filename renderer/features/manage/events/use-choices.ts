import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'

/** What an event of this house can be made of, as it was when the page was opened. */
export function useChoices() {
  const { state, answer: choices, run } = useRead(() => terminal.events.choices())
  return { choices, state, again: () => void run() }
}
