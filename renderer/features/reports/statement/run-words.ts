import type { SettlementLine } from '#shared/drawers/settlement'
import { dayAndYear, timeOfDay } from '../../../ui/dates'
import { named } from '../../../ui/text'

type SettlementDate = Pick<SettlementLine, 'eventId' | 'event' | 'starts'>

/**
 * The productions of these dates, with the first and the last day. A production whose dates differ in name has its
 * present one if any of them has that, and else that of its last date.
 * @param productionOf by a date's id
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
  // A single date may share its day with a matinée.
  const whenOf = (start: string) =>
    dayAndYear(start, timeZone) + (starts.length === 1 ? ` ${timeOfDay(start, timeZone)}` : '')
  const days = [...starts.slice(0, 1), ...starts.slice(-1)].map(whenOf)
  return [...new Set(names.values()), [...new Set(days)].join(' – ')].filter(Boolean).join(', ')
}
