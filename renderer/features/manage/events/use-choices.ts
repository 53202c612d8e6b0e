import { terminal } from '../../../transport'
import { useRead } from '../../../ui/use-latest'

/** The choices for an event of this house, read when the page opens. */
export function useChoices() {
  const { state, answer: choices, run } = useRead(() => terminal.events.choices())
  return { choices, state, again: () => void run() }
}
