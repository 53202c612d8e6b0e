import type { Event } from './event'

/**
 * The id of a performance's production. An event without a production counts as its own single-date production. Names are
 * ignored, because a venue may stage *Cinderella* more than once.
 */
export const productionOf = ({ productionId, eventId }: Pick<Event, 'eventId' | 'productionId'>): string =>
  productionId ?? eventId

/**
 * A production takes the most common name among its dates, so that a preview or gala does not rename it. In a tie, the
 * later name wins.
 * @param dates earliest first
 */
export function usualName(dates: readonly Pick<Event, 'name'>[]): string {
  const counts = new Map<string, number>()
  for (const { name } of dates.toReversed()) counts.set(name, (counts.get(name) ?? 0) + 1)
  return [...counts].sort(([, one], [, other]) => other - one)[0]?.[0] ?? ''
}
