import type { ReportPageSpec } from '../pages'
import type { ReportSelection } from './asked'
import type { EventChoice } from './choices'

/**
 * The best event to compare with: the latest earlier event of the same production or, failing that, of the same type.
 *
 * @param events sorted latest first
 */
export function lastLike(
  events: readonly EventChoice[],
  eventId: string | undefined,
): EventChoice | undefined {
  const at = events.findIndex(event => event.eventId === eventId)
  const event = events[at]
  if (!event) return undefined
  const earlier = events.slice(at + 1).filter(({ starts, sold }) => sold > 0 && starts < event.starts)
  return (
    earlier.find(({ productionId }) => productionId === event.productionId) ??
    earlier.find(({ type }) => type === event.type)
  )
}

/** The page's event, and the event that it is compared with. */
export function comparedIn(events: readonly EventChoice[], page: ReportPageSpec, asked: ReportSelection) {
  const of = (eventId: string | undefined) => events.find(event => event.eventId === eventId)
  const last = asked.against === undefined ? lastLike(events, asked.eventId) : of(asked.against)
  return { event: of(asked.eventId), other: page.comparesEvents ? last : undefined }
}
