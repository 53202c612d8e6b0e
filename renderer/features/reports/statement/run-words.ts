import type { SettlementLine } from '#shared/drawers/settlement'
import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { named } from '../../../ui/text'

type SettlementDate = Pick<SettlementLine, 'eventId' | 'event' | 'starts'>

/**
 * Describes these dates by naming their productions and the first and last day. If a production's dates have different
 * names, its current name is used, provided that one of the dates has that name. Otherwise the name of its last date is
 * used.
 * @param productionOf looks up the production by event id
 */
export function runInWords(
  lines: readonly SettlementDate[],
  productionOf: ReadonlyMap<string, { name: string }>,
  timeZone: string,
): string {
  const names = new Map<unknown, string>()
  for (const { eventId, event } of lines) {
    const production = productionOf.get(eventId) ?? { name: '' }
    if (names.get(production) !== production.name) names.set(production, named(event))
  }
  const starts = lines.flatMap(line => line.starts ?? []).sort()
  // Add the time for a single date, since there may be a matinée on the same day.
  const whenOf = (start: string) =>
    dayAndYear(start, timeZone) + (starts.length === 1 ? ` ${timeOfDay(start, timeZone)}` : '')
  const days = [...starts.slice(0, 1), ...starts.slice(-1)].map(whenOf)
  return [...new Set(names.values()), [...new Set(days)].join(' – ')].filter(Boolean).join(', ')
}
