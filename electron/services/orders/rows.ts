import { donatedMinor, keptGoods, leftAsDonationMinor } from '#shared/codes/goods'
import type { BuyerName, OrderRow } from '#shared/orders/find-orders'
import type { Order } from '#shared/orders/order'
import { dueBackMinor, keptLines, leftMinor, madeAt, nameOn, refundedMinor } from '#shared/orders/order-rules'
import { inListOrder, seasonsIn } from '#shared/seasons/card'
import { shopSeller } from '#shared/shop/seller'

/** The maximum number of places listed per event. */
const namedPlaces = 8

/** Converts an order to a list row. The event `firstEventId` is listed before the order's other events. */
export function orderRow(
  order: Order,
  matched: OrderRow['matched'],
  buyer: BuyerName | undefined,
  firstEventId?: string,
): OrderRow {
  const { orderId, number, status, terminalId, sellerName, totalMinor, currency } = order
  return {
    orderId,
    number,
    status,
    isInvoiced: order.invoice !== undefined,
    matched,
    madeAt: madeAt(order),
    terminalId,
    sellerName,
    ...(order.seller === shopSeller && { isOnline: true }),
    totalMinor,
    currency,
    ...(buyer && { buyer }),
    customerName: nameOn(order),
    customerPhone: order.customerPhone,
    ...(order.erasedAt && { isErased: true }),
    keptTickets: keptLines(order).length,
    events: eventsOf(order).sort(
      (a, b) => Number(b.eventId === firstEventId) - Number(a.eventId === firstEventId),
    ),
    ...(order.goods && {
      goods: order.goods.filter(({ kind }) => kind !== 'donation').length,
      giftCards: order.goods.filter(({ kind }) => kind === 'gift').length,
      keptGoods: keptGoods(order).length,
    }),
    ...(donatedMinor(order) > 0 && { donatedMinor: donatedMinor(order) }),
    returnedMinor: refundedMinor(order),
    ...(leftAsDonationMinor(order) > 0 && { leftAsDonationMinor: leftAsDonationMinor(order) }),
    ...seasonsIn(shownLines(order)),
    ...(status === 'reserved' && { toPayMinor: Math.max(0, totalMinor - leftMinor(order)) }),
    dueBackMinor: dueBackMinor(order),
  }
}

/** If the order has no tickets left, the list shows the ones it used to have. */
function shownLines(order: Order) {
  const kept = keptLines(order)
  return kept.length > 0 ? kept : order.lines
}

function eventsOf(order: Order): OrderRow['events'] {
  const events = new Map<string, OrderRow['events'][number]>()
  for (const line of inListOrder(shownLines(order))) {
    const { eventId, eventName, eventStart, areaName, placeLabel } = line
    const event = events.get(eventId) ?? { eventId, eventName, eventStart, areaName, places: [], tickets: 0 }
    events.set(eventId, event)
    event.tickets++
    if (line.season) event.ofSeasons = (event.ofSeasons ?? 0) + 1
    if (areaName !== event.areaName) event.otherAreas = [...new Set([...(event.otherAreas ?? []), areaName])]
    if (event.places.length < namedPlaces) event.places.push(placeLabel)
  }
  return [...events.values()]
}
