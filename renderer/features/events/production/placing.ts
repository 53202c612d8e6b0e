import { instantAt } from '#shared/base/local-time'
import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { productionOf } from '#shared/events/production-of'
import { type HallBooking, isSameHall } from '#shared/events/schedule'
import { isSameName } from '#shared/events/venue-lists'
import type { EventDraft } from '../draft'

/** A booking with its event's name and, if it comes from a draft, its start in the venue's time zone. */
export type NamedBooking = HallBooking & { name: string; local?: string }

/** When and where a draft takes place. Empty until it has a start. */
export function bookingOf({ details, plan }: EventDraft, timeZone: string): NamedBooking[] {
  const [start, end] = [details.start, details.end].map(local => {
    const at = instantAt(local, timeZone)
    return at === undefined ? undefined : new Date(at).toISOString()
  })
  const { name, location } = details
  return start ? [{ name, location, hallId: plan?.hallId, start, end, local: details.start }] : []
}

/** The production that new dates join. The id is undefined if they start a new production. */
export interface Kin {
  productionId: string | undefined
  performances: Scheduled[]
  /** The events in the production that do not refer to its id yet. */
  loners: string[]
}

/**
 * Finds the production that a draft joins: the original's production, or else the latest one with the same name in the
 * same hall. Re-entering a pattern after a crash therefore continues the same production.
 */
export function kinOf({ details, plan }: EventDraft, schedule: readonly Scheduled[], original?: Event): Kin {
  const where = { location: details.location, hallId: plan?.hallId }
  const alike = schedule.filter(one => isSameName(one.name, details.name) && isSameHall(one, where))
  const model =
    original && isSameName(original.name, details.name)
      ? original
      : (alike.findLast(one => one.productionId) ?? alike.at(-1))
  return {
    ...kinWith(model && productionOf(model), schedule),
    loners: model && !model.productionId ? [model.eventId] : [],
  }
}

/** The production with this id, regardless of its name. */
export const kinWith = (productionId: string | undefined, schedule: readonly Scheduled[]): Kin => ({
  productionId,
  performances: schedule.filter(one => productionOf(one) === productionId),
  loners: [],
})

export const hasStart = ({ performances }: Kin, { start }: HallBooking): boolean =>
  performances.some(one => Date.parse(one.start) === Date.parse(start))
