import { canPayAgain, creditIn } from '#shared/cancelling/called-off'
import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { withSharesOf } from '#shared/events/price-terms'
import type { Order, Refund, TicketLine } from '#shared/orders/order'
import { keptLines, returnedLines, withLinesInstead } from '#shared/orders/order-rules'
import { succeeding } from '#shared/orders/ticket-id'
import { besideCards, onSameCard } from '#shared/seasons/card'
import type { Connection } from '../../../cluster/etcd/model'
import type { OpenBasket, OpenBaskets } from '../baskets/open-basket'
import type { Seller } from '../seller'
import { basketOf, requireRoom } from './exchanges'
import { giftsSpent } from './gifts'
import { placeOf } from './refunds'
import { withNewPaper } from './reissue'
import type { PlanStep } from './step-plan'
import { paymentsOf } from './tenders'
import { vouchersUsedAgain } from './vouchers'

/**
 * Exchanges the tickets that step `lostIn` returned for the basket's, which must be in the same order. The refunds due
 * pay for them first, and then any gift card that was credited instead. Whatever they leave stays due.
 * @throws Refusal `EDITED_MEANWHILE` if the money has already been refunded, or another till won the race; `GIFT_TOO_LOW`
 */
export function otherDatePlan(
  connection: Connection,
  by: Seller,
  baskets: OpenBaskets,
  { lostIn, basket }: { lostIn: string; basket: OpenBasket },
): PlanStep {
  return async (order, { operationId, at, receipt }) => {
    const { currency, exchanges = [] } = order
    const held = basket.stored.lines
    const from = returnedLines(order)(lostIn)
    const lost = order.refunds.filter(refund => refund.operationId === lostIn)
    const isRebooked = order.rebooked?.some(rebooking => rebooking.lostIn === lostIn)
    if (!order.entries || isRebooked || from.length !== held.length || !canPayAgain(order, lost))
      throw new Refusal('EDITED_MEANWHILE', { what: order.number })
    const kept = keptLines(order)
    const successors = held.map((line, n) => successorOf(from[n] ?? line, line, kept))
    const to = withNewPaper(order, succeeding(order, from, besideCards(kept, successors)))
    requireRoom(order, { from, to })
    const vouchers = await vouchersUsedAgain(connection, order)
    const discounts = vouchers.discounts.map(discount => alsoFor(discount, from[0]?.eventId, to[0]?.eventId))
    const bill = withLinesInstead({ ...order, discounts }, from, to)
    const differenceMinor = bill.totalMinor - order.totalMinor
    if (differenceMinor > 0) throw new Refusal('NO_LIKE_PLACES', {})
    const withdrawn = lost.filter(refund => refund.status === 'due')
    const shortMinor = amountOf(lost) + differenceMinor - amountOf(withdrawn)
    const tenders = creditIn(order, lostIn, shortMinor)
    const paid = tenders.length > 0 ? { status: 'captured' as const, receipt: receipt(), at } : undefined
    const step = { operationId, at, by: by.username }
    const exchange = { ...step, from, to: to.map(placeOf), differenceMinor, lostIn, withdrawn }
    const refunds = order.refunds.flatMap(refund =>
      withdrawn.includes(refund) ? [] : lost.includes(refund) ? { ...refund, lines: [] } : refund,
    )
    return {
      order: {
        ...order,
        ...bill,
        exchanges: [...exchanges, exchange],
        payments: [...order.payments, ...(paid ? paymentsOf(tenders, operationId, paid) : [])],
        refunds: [...refunds, ...stillDue(withdrawn, -shortMinor, step)],
      },
      action: 'exchange',
      detail: { differenceMinor, currency, from: from.length, to: to.length },
      others: [
        basketOf(baskets, basket),
        ...vouchers.others,
        ...(await giftsSpent(connection, tenders, currency)),
      ],
    }
  }
}

/** The old ticket in its new place, at the lower of the two prices. */
function successorOf(old: TicketLine, held: TicketLine, kept: readonly TicketLine[]): TicketLine {
  const [listed = held] = withSharesOf([old], [held])
  const priceMinor = Math.min(old.priceMinor, listed.priceMinor)
  const { charges, isComp, offMinor, oldPrice, priceName, priceType, repriced, season } = old
  return {
    ...listed,
    ...(oldPrice && { oldPrice, priceName, priceType }),
    priceMinor,
    charges,
    isComp,
    offMinor: priceMinor === old.priceMinor ? offMinor : undefined,
    repriced: repriced && { ...repriced, listedMinor: held.priceMinor },
    season: season && {
      ...(listed.season ?? season),
      extraMinor: (season.extraMinor ?? 0) + priceMinor - old.priceMinor || undefined,
      // The card may have been reprinted since the ticket was returned.
      card: onSameCard(kept, old)[0]?.season?.card ?? season.card,
    },
  }
}

/** A discount that was limited to certain performances follows its tickets to the new one. */
const alsoFor = (discount: Order['discounts'][number], lostId = '', eventId = '') =>
  discount.eventIds?.includes(lostId)
    ? { ...discount, eventIds: [...new Set([...discount.eventIds, eventId])] }
    : discount

/**
 * What remains of the refunds due, latest payment first. Each gets a new id, so that a shop that read the earlier amount
 * cannot pay it.
 */
function stillDue(
  withdrawn: readonly Refund[],
  restMinor: number,
  step: Pick<Refund, 'operationId' | 'at' | 'by'>,
): Refund[] {
  return withdrawn.flatMap(({ refundId, postponedEventId, reason, ...due }, n) => {
    const amountMinor = Math.min(due.amountMinor, restMinor - amountOf(withdrawn.slice(n + 1)))
    const rest = { ...due, ...step, refundId: `${step.operationId}.${n + 1}`, amountMinor, lines: [] }
    return amountMinor > 0 ? rest : []
  })
}
