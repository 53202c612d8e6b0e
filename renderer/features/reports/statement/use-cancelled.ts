import { useMemo } from 'react'
import type { SettlementLine } from '#shared/drawers/settlement'
import { booksText } from '../../../ui/text/later'
import { useChoices } from '../filter/use-choices'

/** Labels for cancelled dates on a statement. */
export function useCancelled() {
  const { events } = useChoices()
  return useMemo(() => {
    const takenBack = new Map(events.map(event => [event.eventId, event.takenBack]))
    const isCancelled = ({ eventId }: SettlementLine) => takenBack.get(eventId) !== undefined
    return {
      isCancelled,
      takenBackOf: ({ eventId }: SettlementLine) => takenBack.get(eventId) ?? 0,
      /** A line that still has tickets was settled before the cancellation, and stays as it was signed. */
      markOf: (line: SettlementLine) =>
        isCancelled(line) && line.tickets <= 0 ? booksText.headings.cancelled : undefined,
    }
  }, [events])
}
