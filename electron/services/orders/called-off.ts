import { canPayAgain, lossesAt, unplaced } from '#shared/cancelling/called-off'
import { forOldDate, mayGiveUp } from '#shared/cancelling/postponed'
import { type Event, salesEndMs } from '#shared/events/event'
import { productionOf } from '#shared/events/production-of'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { Uses } from '../../terminal/uses'
import { orderIn, orderKey } from './read'

/** The details of cancelled and postponed performances shown on an order's page. */
export async function calledOffIn(
  { connection, replica, clock }: Uses<'connection' | 'replica' | 'clock'>,
  order: Order,
): Promise<Pick<OrderView, 'losses' | 'postponed'>> {
  const losses: NonNullable<OrderView['losses']> = []
  const postponed: NonNullable<OrderView['postponed']> = []
  const tickets = [...order.lines, ...unplaced(order)]
  for (const eventId of new Set([...tickets, ...(order.cancelled ?? [])].map(item => item.eventId))) {
    const event = replica.state.inventories.get(eventId)?.event?.value
    if (!event || !(event.cancellation || event.postponement || unplaced(order).length > 0)) continue
    const about = { eventId, name: event.name, start: event.start }
    const lines = mayGiveUp(order, event, clock.now())
    const isReserved =
      order.status === 'reserved' && !event.cancellation && forOldDate(order, event).length > 0
    if (lines.length > 0 || isReserved)
      postponed.push({ ...about, lines: lines.map(line => tickets.indexOf(line)) })
    for (const loss of lossesAt(order, event).filter(({ exchange }) => !exchange)) {
      const next = loss.rebookedIn ? orderIn(await connection.get(orderKey(loss.rebookedIn))) : undefined
      losses.push({
        ...about,
        lostIn: loss.operationId,
        isCancelled: event.cancellation !== undefined,
        mayRebook: next
          ? next.status === 'reserved'
          : canPayAgain(order, loss.refunds) && otherDatesOf({ replica, clock }, event, order).length > 0,
        rebookedIn: next && {
          orderId: next.orderId,
          number: next.number,
          isGivenBack: keptLines(next).length === 0,
        },
      })
    }
  }
  return { ...(losses.length > 0 && { losses }), ...(postponed.length > 0 && { postponed }) }
}

/**
 * Other dates on sale for the same production or with the same name, soonest first.
 * @param order if this is a manual ticket without a place, the performance's own new date is included, and listed first
 */
export function otherDatesOf({ replica, clock }: Uses<'replica' | 'clock'>, original: Event, order?: Order) {
  const hadNoPlace = order !== undefined && unplaced(order).length > 0
  return [...replica.state.inventories.values()]
    .flatMap(inventory => (inventory.event ? [{ inventory, event: inventory.event.value }] : []))
    .filter(({ event }) => productionOf(event) === productionOf(original) || event.name === original.name)
    .filter(
      ({ event }) =>
        (hadNoPlace || event.eventId !== original.eventId) && event.currency === original.currency,
    )
    .filter(({ event }) => event.status === 'on-sale' && salesEndMs(event) > clock.now())
    .sort((one, other) => Date.parse(one.event.start) - Date.parse(other.event.start))
    .sort(
      (one, other) =>
        Number(other.event.eventId === original.eventId) - Number(one.event.eventId === original.eventId),
    )
}
