import { isCalledOff, paysOtherDate } from '#shared/cancelling/called-off'
import type { Order, Refund, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { hasFailed, replacesFailed } from '#shared/orders/stripe-refunds'
import { sum } from '#shared/orders/worth'
import { settingOf, type Touched } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { followSteps } from '../orders'
import { freshForMs, isDue, minuteMs, type TimedCause } from './cause'
import { forAll, type Tell } from './deliver'
import { guestsOf, ordersAt } from './guests'

/** A refund that became due within this time is probably being paid out, so the customer is notified only of the payout. */
const payingOutMs = 10 * minuteMs

/** The tickets returned in these refunds. */
export function refundedLines(order: Order, refundIds: readonly string[]): TicketLine[] {
  if (order.status === 'void') return order.lines
  const kept = keptLines(order)
  return order.refunds
    .flatMap(refund => (refundIds.includes(refund.refundId) ? refund.lines : []))
    .flatMap(place => order.lines.find(line => isSamePlace(line, place) && !kept.includes(line)) ?? [])
}

/** The cancellation email already mentions this refund. */
const isToldWithCancellation = (order: Order, refund: Refund): boolean =>
  isCalledOff(order, refund) && !refund.postponedEventId && !refund.dueSince && !replacesFailed(order, refund)

/** Returns one cause for the refunds that a step has paid, and another for the refunds that are still due. */
export function refundCauses(order: Order): TimedCause[] {
  const { orderId, number, currency } = order
  // An erasure marks the orders and deletes the notifications before it reaches the customer's record. If it is
  // interrupted in between, earlier refunds must not be announced again.
  const erasedMs = order.erasedAt ? Date.parse(order.erasedAt) : 0
  const refunds = order.refunds.filter(
    refund =>
      Date.parse(refund.at) > erasedMs &&
      refund.amountMinor > 0 &&
      !hasFailed(order, refund) &&
      !isToldWithCancellation(order, refund) &&
      !paysOtherDate(order, refund),
  )
  return refunds.flatMap(first => {
    const isDue = first.status === 'due'
    const together = refunds.filter(({ at, status }) => at === first.at && (status === 'due') === isDue)
    if (first !== together[0]) return []
    const refundIds = together.map(refund => refund.refundId)
    const amountMinor = sum(together.map(refund => refund.amountMinor))
    return {
      id: `refunded.${orderId}.${Date.parse(first.at)}.${isDue ? 'due' : 'paid'}`,
      news: {
        is: 'refunded',
        orderId,
        number,
        refundIds,
        amountMinor,
        currency,
        isDue,
        ...(together.every(refund => refund.method === 'donation') && { isDonated: true }),
      },
      dueMs: Date.parse(first.at) + (isDue ? payingOutMs : 0),
      lapsesMs: Date.parse(first.at) + freshForMs,
    }
  })
}

/** Notifies customers of refunds made by any till or integration. */
export function followRefunds({ connection, replica }: Uses<'connection' | 'replica'>, tell: Tell) {
  const changedSince = followSteps(connection)
  /** Keyed by order id. */
  const untold = new Map<string, { order: Order; causes: TimedCause[] }>()
  let hasChanges = true

  return {
    note({ orders }: Touched): void {
      hasChanges ||= orders.size > 0
    },
    async look(nowMs: number): Promise<void> {
      if (hasChanges) {
        hasChanges = false
        const demo = settingOf(replica.state, 'demo')
        const changed = await changedSince(Math.max(nowMs - freshForMs, demo ? Date.parse(demo.asOf) : 0))
        for (const order of await ordersAt(connection, changed))
          untold.set(order.orderId, { order, causes: refundCauses(order) })
      }
      for (const [orderId, { order, causes }] of untold) {
        const left = causes.filter(({ dueMs }) => dueMs > nowMs)
        for (const cause of causes.filter(cause => isDue(replica.state, cause, nowMs)))
          if (!(await forAll(await guestsOf(connection, [order]), guest => tell(guest, cause))))
            left.push(cause)
        if (left.length > 0) untold.set(orderId, { order, causes: left })
        else untold.delete(orderId)
      }
    },
  }
}
