import { salesEndMs } from '#shared/events/event'
import { endMsOf } from '#shared/events/schedule'
import type { NotificationContent } from '#shared/notifications/news'
import type { Order } from '#shared/orders/order'
import { type ReplicaState, withEventsNow } from '../../data/replica'
import { eventCauses } from './event-causes'
import { orderCauses } from './order-causes'
import { refundCauses } from './refunds'
import { hasPlacesForAll, placesLeft } from './subscriptions'
import { venueTroubles } from './troubles'
import { circularOf } from './wording'

/**
 * Updates a news item with current figures, or returns undefined if it is obsolete. An email can be pending for days.
 * @param orders the current state of the orders concerned
 */
export function asItIsNow(
  state: ReplicaState,
  told: NotificationContent,
  orders: readonly Order[],
  nowMs: number,
): NotificationContent | undefined {
  const among = (causes: readonly { news: NotificationContent }[], ...same: string[]) =>
    causes.find(({ news }) => ['is', ...same].every(field => String(news[field]) === String(told[field])))
      ?.news
  const onlyIf = (isSo: unknown, now = told) => (isSo ? now : undefined)
  switch (told.is) {
    case 'paper-out':
      return told
    case 'till-offline':
      return onlyIf(!state.presences.has(told.terminalId))
    case 'shift-open':
    case 'backup-old':
      return among(venueTroubles(state, nowMs), 'drawer', 'day')
    case 'refunded':
      return among(orders.flatMap(refundCauses), 'refundIds', 'isDue')
    case 'reservation-ends':
    case 'card-pending':
    case 'invoice-due':
      return among(
        orders.flatMap(order => orderCauses(withEventsNow(state, order))),
        'until',
      )
  }

  const inventory = state.inventories.get(told.eventId)
  const event = inventory?.event?.value
  if (!inventory || !event) return undefined
  const { eventId, name, start, cancellation } = event
  const isOnSale = event.status === 'on-sale' && salesEndMs(event) > nowMs
  const left = placesLeft(state, eventId)
  const causes = eventCauses(inventory, nowMs).filter(({ lapsesMs }) => lapsesMs > nowMs)
  switch (told.is) {
    case 'cancelled':
      return onlyIf(cancellation)
    case 'few-left':
      return onlyIf(isOnSale && left <= (told.limit ?? told.left), { ...told, name, start, left })
    case 'places-back':
      return onlyIf(isOnSale && hasPlacesForAll(state, eventId), { ...told, name, start })
    case 'reseated':
      return onlyIf(!cancellation, { ...told, name, start })
    case 'sale-ends':
      return left > 0 ? among(causes, 'until', 'ticketName') : undefined
    case 'soon':
    case 'rescheduled':
      return among(causes, 'start', 'from')
    case 'circular': {
      // A message is outdated if the performance has ended, or was cancelled or rescheduled after the message was
      // written.
      const writtenMs = Date.parse(circularOf(state, told)?.at ?? '')
      const overMs = cancellation ? Date.parse(cancellation.at) : endMsOf(event)
      return onlyIf(start === told.start && (writtenMs >= overMs || (!cancellation && nowMs < overMs)))
    }
  }
}
