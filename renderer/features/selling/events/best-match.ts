import type { ListRow } from './days'

/**
 * The event that Enter opens during a search: the earliest listed event with the same name as the best match. All
 * performances of a play match equally well.
 * @param bestFirst ids of the matching events
 */
export function bestMatch(
  rows: readonly ListRow[],
  bestFirst: readonly string[],
  nameOf: (eventId: string) => string | undefined,
): string | undefined {
  const shown = rows.flatMap(row => (row.kind === 'event' ? [row.eventId] : []))
  const best = bestFirst.find(eventId => shown.includes(eventId))
  return best && shown.find(eventId => nameOf(eventId) === nameOf(best))
}
