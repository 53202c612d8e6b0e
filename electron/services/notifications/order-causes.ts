import { depositedMinor, restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { aheadMs, freshForMs, minuteMs, type TimedCause } from './cause'

/** A card payment that takes longer than this is assumed to be stuck. */
const cardTakesMs = 2 * minuteMs

/** The notifications that an order's buyer should receive, assuming that the order does not change. */
export function orderCauses(order: Order): TimedCause[] {
  const { orderId, number, status, invoice, reservedUntil: until, currency } = order
  const [line] = order.lines
  if (!line) return []
  const about = { orderId, number, eventId: line.eventId, name: line.eventName, start: line.eventStart }

  const card = openCard(order)
  if (card) {
    const dueMs = Date.parse(card.at) + cardTakesMs
    const id = `card-pending.${orderId}.${card.paymentId}`
    return [{ id, news: { is: 'card-pending', ...about }, dueMs, lapsesMs: dueMs + freshForMs }]
  }
  if (status !== 'reserved') return []
  if (invoice) {
    const { issuedAt, dueAt } = invoice
    return [
      {
        id: `invoice-due.${orderId}`,
        news: { is: 'invoice-due', ...about, dueAt, amountMinor: restMinor(order), currency },
        dueMs: remindedMs(issuedAt, dueAt),
        lapsesMs: Date.parse(dueAt) + freshForMs,
      },
    ]
  }
  // A reservation with a deposit does not expire.
  if (until === undefined || depositedMinor(order) > 0) return []
  return [
    {
      id: `reservation-ends.${orderId}.${Date.parse(until)}`,
      news: {
        is: 'reservation-ends',
        ...about,
        until,
        ...(line.season && { packageName: line.season.name }),
      },
      dueMs: remindedMs(order.steps?.at(-1)?.at ?? order.startedAt, until),
      lapsesMs: Date.parse(until),
    },
  ]
}

/** A day before the deadline, or halfway through a short period. */
const remindedMs = (from: string, until: string): number =>
  Math.max(Date.parse(until) - aheadMs, (Date.parse(from) + Date.parse(until)) / 2)
