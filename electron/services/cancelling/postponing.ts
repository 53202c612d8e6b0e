import { localAt } from '#shared/base/local-time'
import { isRefusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { isSameHall, overlapsOf } from '#shared/events/schedule'
import { venueOf } from '../../replica'
import { movingWith, openEvents, postponeEvent } from '../events'
import type { Approved } from '../selling'
import { type Parts, readEvent } from './parts'

/** A reservation that ends within this time before the start was meant to be collected on the night. */
const onTheNightMs = 86_400_000

export async function checkDate(parts: Parts, { eventId, start }: Input<'cancelling', 'checkDate'>) {
  const { state } = parts.replica
  const timeZone = venueOf(state)?.timeZone ?? 'UTC'
  const event = await readEvent(parts, eventId)
  const booking = (one: Event) => ({ ...one, hallId: one.plan?.hallId })
  const dayOf = (one: Event) => localAt(Date.parse(one.start), timeZone).slice(0, 10)
  const own = booking({
    ...event,
    start,
    end: event.end && movingWith(event.start, start, timeZone).time(event.end),
  })
  const others = openEvents(state, parts.clock.now())
    .map(one => booking(one.event))
    .filter(one => one.eventId !== eventId && isSameHall(own, one))
  const named = (one: Event | undefined) => one && { name: one.name, start: one.start }
  const isOtherPlan = ({ plan }: Event) =>
    plan && own.plan && (plan.layoutId !== own.plan.layoutId || plan.version !== own.plan.version)
  return {
    overlaps: named(overlapsOf([own], others)[0]?.other),
    otherPlan: named(others.find(one => dayOf(one) === dayOf(own) && isOtherPlan(one))),
  }
}

/** Postpones the event, and then the reservations that would end on its old date. Asked again, it does what is left. */
export async function postpone(
  parts: Parts,
  by: Approved,
  step: Input<'cancelling', 'postpone'>,
): Promise<Event> {
  const { orders, selling, replica, log } = parts
  const event = await postponeEvent(parts, by, step)
  if (!event.postponement) return event
  const { from, to } = event.postponement
  const { time } = movingWith(from, to, venueOf(replica.state)?.timeZone)
  for (const { order, lines } of await orders.partiesAt(event.eventId)) {
    const { orderId, status, reservedUntil } = order
    if (status !== 'reserved' || !reservedUntil || lines.length < order.lines.length) continue
    if (Date.parse(reservedUntil) < Date.parse(from) - onTheNightMs) continue
    const operationId = `${orderId}.postponed-${event.rescheduled?.times}`
    await selling
      .extendReservation(by, { orderId, operationId, until: time(reservedUntil) })
      .catch((error: unknown) => {
        if (!isRefusal(error)) throw error
        log.info(
          { 'event.action': 'reservation-not-postponed', 'order.id': orderId, err: error },
          'could not extend a reservation for a postponed event',
        )
      })
  }
  return event
}
