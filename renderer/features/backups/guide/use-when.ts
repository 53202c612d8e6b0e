import { useTerminal } from '../../../stores/terminal'
import { dayAndTime } from '../../../ui/dates'
import { useNow } from '../../../ui/use-now'

/** Formats a time in the venue's time zone. A new computer has no venue yet, so it uses its own time zone. */
export function useWhen(): (instant: string) => string {
  const now = useNow(60_000)
  const ofVenue = useTerminal(({ welcome }) => (welcome?.empty ? undefined : welcome?.timeZone))
  return instant => dayAndTime(instant, now, ofVenue ?? Intl.DateTimeFormat().resolvedOptions().timeZone)
}
