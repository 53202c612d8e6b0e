import { localAt } from '#shared/base/local-time'
import { isRefusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import { isSameHall, overlapsOf } from '#shared/events/schedule'
import { rangesOf } from '#shared/selling/block'
import { acceptedEndMs } from '#shared/waiting/times'
import { venueOf } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { movingWith, openEvents, postponeEvent } from '../events'
import { heldPlaces } from '../house-seats'
import { type Approved, waitingListAt } from '../selling'
import { type CancellationDependencies, readEvent } from './parts'

/** A reservation or hold that expires within this time before the start is assumed to be tied to the day of the performance. */
const onTheNightMs = 86_400_000

export async function checkDate(
  parts: CancellationDependencies,
  { eventId, start }: Input<'cancelling', 'checkDate'>,
) {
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

/**
 * Postpones the event, and then extends the reservations and holds that would expire on its old date. If this is
 * interrupted, a retry finishes the work.
 */
export async function postpone(
  parts: CancellationDependencies,
  by: Approved,
  step: Input<'cancelling', 'postpone'>,
): Promise<Event> {
  const event = await postponeEvent(parts, by, step)
  if (event.postponement?.to === event.start) await shiftDeadlines(parts, by, event, event.postponement.from)
  return event
}

/**
 * Moves the deadlines of reservations and holds that are tied to the old start time, `from`. Each keeps its offset from
 * the start. Idempotent.
 */
export async function shiftDeadlines(
  parts: CancellationDependencies,
  by: Approved,
  event: Event,
  from: string,
): Promise<void> {
  const { orders, selling, replica, log } = parts
  const { time } = movingWith(from, event.start, venueOf(replica.state)?.timeZone)
  const isOnTheNight = (until: string) => Date.parse(until) >= Date.parse(from) - onTheNightMs
  // A draft has no reschedule counter, so use its start time instead.
  const turn = event.status === 'draft' ? Date.parse(event.start) : event.rescheduled?.times
  const stepOf = (id: string) => `${id}.postponed-${turn}`
  // Skip anything collected, sold or released in the meantime, so that it does not block the rest.
  const passOver = (err: unknown) => {
    if (!isRefusal(err)) throw err
    log.info({ 'event.action': 'deadline-not-postponed', err }, 'could not move a deadline with its event')
  }
  const { eventId } = event
  const offers = new Set(waitingListAt(replica.state, eventId).map(entry => entry.orderId))
  for (const { order, lines } of await orders.partiesAt(eventId)) {
    const { orderId, status, reservedUntil: until } = order
    if (status !== 'reserved' || !until || !isOnTheNight(until) || lines.length < order.lines.length) continue
    // An unaccepted offer keeps its deadline, so that the next customers on the waiting list get their turn.
    if (offers.has(orderId) && Date.parse(until) < acceptedEndMs({ start: from })) continue
    await selling
      .extendReservation(by, { orderId, operationId: stepOf(orderId), until: time(until) })
      .catch(passOver)
  }
  const held = heldPlaces(await caughtUp(parts), eventId)
  const deadlines = new Set(held.flatMap(({ why }) => why.releaseAt ?? []).filter(isOnTheNight))
  for (const until of deadlines) {
    const ranges = rangesOf(held.filter(({ why }) => why.releaseAt === until))
    await selling.blocks
      .change(by, { operationId: stepOf('hold'), eventId, ranges, releaseAt: time(until) })
      .catch(passOver)
  }
}
