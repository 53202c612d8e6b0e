import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { useRead } from '../../ui/use-latest'

/** The venue's options for the event form. They are reloaded when a setting or `version` changes. */
export function useChoices(version = '') {
  const settingsAt = useTerminal(state => state.status?.welcomeRevision)
  const { state, answer: choices, run } = useRead(() => terminal.events.choices(), `${settingsAt} ${version}`)
  return { choices, state, again: () => void run() }
}
