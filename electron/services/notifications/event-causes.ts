import { isListed } from '#shared/events/event'
import type { HouseState } from '../../replica'
import { aheadMs, freshForMs, type TimedCause } from './cause'

/** What the guests and subscribers of an event are to hear, now or later, if the event stays as it is. */
export function eventCauses({ event: kept, ticketTypes }: HouseState, nowMs: number): TimedCause[] {
  const event = kept?.value
  if (!event || !isListed(event, nowMs)) return []
  const { eventId, name, start, status, cancellation, rescheduled, move } = event
  const about = { eventId, name, start }
  const startMs = Date.parse(start)
  const endMs = Date.parse(event.end ?? start)
  const causes: TimedCause[] = []
  const add = (news: TimedCause['news'], which: string | number, dueMs: number, lapsesMs: number) =>
    causes.push({ id: `${news.is}.${eventId}.${which}`, news, dueMs, lapsesMs })

  if (cancellation)
    add(
      { is: 'cancelled', ...about },
      cancellation.operationId,
      nowMs,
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
    // A sale that lasts until the start ends with the event, and subscribers hear that the event is soon.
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
