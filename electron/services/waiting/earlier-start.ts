import type { Event } from '#shared/events/event'
import { acceptedEndMs, doorsMs, foyerMinutes } from '#shared/waiting/times'
import { waitingListAt } from '../selling'
import { offerOf, type WaitingListDependencies } from './parts'

/** When the start time is brought forward, shortens existing offers so that the places can still go to people in the foyer. */
export async function shortenOffers(parts: WaitingListDependencies, event: Event): Promise<void> {
  const { replica, selling, terminalId } = parts
  const startMs = Date.parse(event.start)
  for (const entry of waitingListAt(replica.state, event.eventId)) {
    const order = await offerOf(parts, entry)
    if (order?.status !== 'reserved' || order.invoice) continue
    const { orderId, lines, reservedUntil = '' } = order
    const wasLater = lines.every(
      ({ eventId, eventStart }) => eventId === event.eventId && Date.parse(eventStart) > startMs,
    )
    const endMs = Math.max(
      entry.call === 'coming' ? acceptedEndMs(event) : doorsMs(event),
      parts.clock.now() + foyerMinutes * 60_000,
    )
    if (wasLater && Date.parse(reservedUntil) > endMs)
      await selling.extendReservation(
        { username: terminalId, name: terminalId, approvedBy: undefined },
        { orderId, operationId: `${orderId}.earlier-${startMs}`, until: new Date(endMs).toISOString() },
      )
  }
}
