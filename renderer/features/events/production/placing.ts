import { instantAt } from '#shared/base/local-time'
import type { Event } from '#shared/events/event'
import type { Scheduled } from '#shared/events/make-events'
import { productionOf } from '#shared/events/production-of'
import { type HallBooking, isSameHall } from '#shared/events/schedule'
import { isSameName } from '#shared/events/venue-lists'
import type { EventDraft } from '../draft'

/** A booking with the name of its event, and its start on the venue's clock where it comes from a draft. */
export type NamedBooking = HallBooking & { name: string; local?: string }

/** When and where a draft takes place; nothing while it has no start. */
export function bookingOf({ details, plan }: EventDraft, timeZone: string): NamedBooking[] {
  const [start, end] = [details.start, details.end].map(local => {
    const at = instantAt(local, timeZone)
    return at === undefined ? undefined : new Date(at).toISOString()
  })
  const { name, location } = details
  return start ? [{ name, location, hallId: plan?.hallId, start, end, local: details.start }] : []
}

/** The production that new dates join. It has no id if they begin a new one. */
export interface Kin {
  productionId: string | undefined
  performances: Scheduled[]
  /** Its events that do not name it yet. */
  loners: string[]
}

/**
 * Finds the production that a draft joins: that of its original, else the latest with the same name in the same hall.
 * So a pattern that is typed again after a crash continues the production that it began.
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

/** The production with this id, whatever it is called. */
export const kinWith = (productionId: string | undefined, schedule: readonly Scheduled[]): Kin => ({
  productionId,
  performances: schedule.filter(one => productionOf(one) === productionId),
  loners: [],
})

export const hasStart = ({ performances }: Kin, { start }: HallBooking): boolean =>
  performances.some(one => Date.parse(one.start) === Date.parse(start))
