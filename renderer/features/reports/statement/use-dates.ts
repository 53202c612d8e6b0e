import { useMemo } from 'react'
import type { SettlementLine } from '#shared/drawers/settlement'
import { useTimeZone } from '../../../stores/terminal'
import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { booksText } from '../../../ui/text/later'
import { useChoices } from '../filter/use-choices'
import { runInWords } from './runs'

/** Describes the dates on a statement: their productions, their start times and any cancellations. */
export function useDates() {
  const { events, productions } = useChoices()
  const timeZone = useTimeZone()
  return useMemo(() => {
    const productionOf = new Map(
      productions.flatMap(production => production.dates.map(({ eventId }) => [eventId, production])),
    )
    const takenBack = new Map(events.map(event => [event.eventId, event.takenBack]))
    const isCancelled = ({ eventId }: SettlementLine) => takenBack.get(eventId) !== undefined
    return {
      runWords: (lines: readonly SettlementLine[]) => runInWords(lines, productionOf, timeZone),
      /** Always includes the year, because printed statements are archived. */
      startOf: ({ starts }: SettlementLine) =>
        starts && `${dayAndYear(starts, timeZone)}, ${timeOfDay(starts, timeZone)}`,
      isCancelled,
      takenBackOf: ({ eventId }: SettlementLine) => takenBack.get(eventId) ?? 0,
      /** A line that still has tickets was settled before the cancellation, and stays as it was signed. */
      markOf: (line: SettlementLine) =>
        isCancelled(line) && line.tickets <= 0 ? booksText.headings.cancelled : undefined,
    }
  }, [events, productions, timeZone])
}
