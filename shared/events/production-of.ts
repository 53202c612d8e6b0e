import type { Event } from './event'

/**
 * The id of a performance's production. An event that names none is a production of one date. Names decide nothing,
 * because a venue plays *Cinderella* more than once.
 */
export const productionOf = ({ productionId, eventId }: Pick<Event, 'eventId' | 'productionId'>): string =>
  productionId ?? eventId

/**
 * A production has the name that most of its dates have, so that a preview or a gala does not rename it. Of a tie, the later wins.
 * @param dates the earliest first
 */
export function usualName(dates: readonly Pick<Event, 'name'>[]): string {
  const counts = new Map<string, number>()
  for (const { name } of dates.toReversed()) counts.set(name, (counts.get(name) ?? 0) + 1)
  return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0] ?? ''
}
