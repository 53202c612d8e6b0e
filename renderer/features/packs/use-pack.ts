import type { EventSummary } from '#shared/events/contract'
import { salesEndMs } from '#shared/events/event'
import { useTimeZone } from '../../stores/terminal'
import { useStates } from '../../stores/use-states'
import { terminal } from '../../transport'
import { dayAndTime } from '../../ui/dates'
import { laterText } from '../../ui/text/later'
import { useNow } from '../../ui/use-now'

const text = laterText.packsText
const openState = (eventId: string, signal: AbortSignal) => terminal.packs.state({ eventId }, { signal })
const openManualTickets = (eventId: string, signal: AbortSignal) =>
  terminal.packs.blanks({ eventId }, { signal })

export const useManualTickets = (eventId: string) => useStates(openManualTickets, eventId)

export const usePackState = (eventId: string) => useStates(openState, eventId).value

/** This till's offline pack, and a short description of its state. */
export function usePack(event: EventSummary) {
  const pack = usePackState(event.eventId)
  const now = useNow(30_000)
  const timeZone = useTimeZone()
  if (!pack) return {}
  if (event.status === 'cancelled') return { pack, says: text.notNeeded }
  if (pack.saved) return { pack, says: text.savedAt(dayAndTime(pack.saved.at, now, timeZone)) }
  const dueMs = Date.parse(event.start) - pack.rules.minutesBefore * 60_000
  const isNeeded = now < salesEndMs(event)
  if (isNeeded && now < dueMs) return { pack, says: text.savesAt(dayAndTime(dueMs, now, timeZone)) }
  return { pack, says: text.notSaved, isMissing: isNeeded }
}
