import { isListed } from '#shared/events/event'
import type { CustomerNotification, NewsOf } from '#shared/notifications/news'
import { keyspace } from '../../data/keyspace'
import { type EventInventory, keptOf, type ReplicaState } from '../../data/replica'
import { aheadMs, freshForMs, minuteMs, type TimedCause } from './cause'

interface EventCause extends TimedCause {
  news: CustomerNotification | NewsOf<'sale-ends'>
}

/** The current and future notifications for an event's customers and subscribers, assuming that the event does not change. */
export function eventCauses(
  { event: kept, ticketTypes, unloaded }: EventInventory,
  nowMs: number,
): EventCause[] {
  const event = kept?.value
  if (!event || !(event.cancellation || (!unloaded && isListed(event, nowMs)))) return []
  const { eventId, name, start, status, cancellation, rescheduled, move } = event
  const about = { eventId, name, start }
  const startMs = Date.parse(start)
  const endMs = Date.parse(event.end ?? start)
  const causes: EventCause[] = []
  const add = (news: EventCause['news'], which: string | number, dueMs: number, lapsesMs: number) =>
    causes.push({ id: `${news.is}.${eventId}.${which}`, news, dueMs, lapsesMs })

  if (cancellation)
    add(
      { is: 'cancelled', ...about },
      cancellation.operationId,
      // The emails report the refunds, so wait for the refunds to finish. The wait is limited, so that one pending card
      // payment cannot delay every email.
      cancellation.done ? nowMs : Date.parse(cancellation.at) + minuteMs,
      Date.parse(cancellation.at) + freshForMs,
    )
  if (status !== 'on-sale' && status !== 'closed') return causes

  if (rescheduled)
    add({ is: 'rescheduled', ...about, from: rescheduled.from }, rescheduled.times, nowMs, endMs)
  if (move?.done && move.hasGuests) add({ is: 'reseated', ...about }, move.operationId, nowMs, endMs)
  add({ is: 'soon', ...about }, startMs, startMs - aheadMs, startMs)

  if (status !== 'on-sale') return causes
  const saleEnds = (until: string, ticket?: { ticketName: string }) => {
    const untilMs = Date.parse(until)
    // No separate notice is needed if sales last until the start, because subscribers already get a reminder of the
    // event.
    if (untilMs < startMs || event.end)
      add({ is: 'sale-ends', ...about, until, ...ticket }, untilMs, untilMs - aheadMs, untilMs)
  }
  const until = event.salesUntil ?? event.end
  if (until) saleEnds(until)
  for (const { value: type } of ticketTypes.values())
    if (
      type.state === 'on-sale' &&
      type.salesUntil &&
      !(until && Date.parse(until) <= Date.parse(type.salesUntil))
    )
      saleEnds(type.salesUntil, { ticketName: type.name })
  return causes
}

/** Managers' messages to customers. */
export const circularCauses = (state: ReplicaState, nowMs: number): EventCause[] =>
  [...keptOf(state, keyspace.circular).values()].flatMap(({ eventId, circularId, at }) => {
    const event = state.inventories.get(eventId)?.event?.value
    if (!event) return []
    const news = { is: 'circular', eventId, name: event.name, start: event.start, circularId } as const
    return {
      id: `circular.${eventId}.${circularId}`,
      news,
      dueMs: nowMs,
      lapsesMs: Date.parse(at) + freshForMs,
    }
  })
