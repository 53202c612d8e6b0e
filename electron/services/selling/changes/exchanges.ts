import { Refusal } from '#shared/contract/refusals'
import { requirePricesMet, withSharesOf } from '#shared/events/price-terms'
import { coded } from '#shared/languages/coded'
import { placeNow } from '#shared/moves/moved-tickets'
import { withEntries, withTicketIds } from '#shared/orders/entries/index'
import type { Order, Place, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines, openCard, withLinesInstead } from '#shared/orders/order-rules'
import { doorIdOf, inPairs, succeeding } from '#shared/orders/ticket-id'
import { sum } from '#shared/orders/worth'
import { besideCards } from '#shared/seasons/card'
import { extrasToday } from '#shared/selling/charges'
import type { Connection } from '../../../cluster/etcd/model'
import { remove } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'
import { writeOrder } from '../../orders'
import type { OpenBasket, OpenBaskets } from '../baskets/open-basket'
import type { Seller } from '../seller'
import { withoutAsked } from './asked-cards'
import { giftsSpent } from './gifts'
import { creditOf, placeOf, refundsOf, requireKept, requireLeft, waysOf } from './refunds'
import { withHigherIssue, withNewPaper } from './reissue'
import { isDone, type Other, orderKey, type PlanStep, requireAllowed } from './step-plan'
import { chargesFor } from './tax-kind'
import { type CollectionTender, paymentsOf, type RefundMethod, requirePaid } from './tenders'

/**
 * The maximum number of tickets that one order can exchange in total. The order stores its exchange history, and must fit
 * within etcd's 1.5 MiB request limit together with its claims.
 */
const exchangedAtMost = 10_000

/**
 * Exchanges tickets for those held in one of this terminal's baskets. This also covers a reseat (same price) and an
 * upgrade (higher price). The difference is paid or refunded in the same transaction.
 * @throws Refusal `LIMIT_EXCEEDED` if the order has no room for another exchange; `REFUND_TOO_HIGH` if earlier refunds
 * have left less money than the difference; `PRICE_NOT_MET`; `TAXES_MIXED`
 */
export function exchangePlan(
  { connection, replica }: Uses<'connection' | 'replica'>,
  by: Seller,
  baskets: OpenBaskets,
  step: {
    operationId: string
    from: readonly Place[]
    basket: OpenBasket
    payments: readonly CollectionTender[]
    /** How to refund the difference when the new tickets cost less. Defaults to the original payment method. */
    to?: RefundMethod | undefined
  },
): PlanStep {
  const { operationId, from, basket, payments, to } = step
  return async (order, numbers) => {
    if (basket.stored.currency !== order.currency) throw new Refusal('ONE_CURRENCY', {})
    // The performance may have moved to another seating plan while the difference was being charged to the card.
    const returned = requireKept(
      order,
      from.map(place => placeNow(order, place)),
    )
    const kept = keptLines(order)
    const staying = kept.filter(line => !returned.includes(line))
    const pairs = inPairs(returned, besideCards(staying, withSharesOf(returned, basket.stored.lines)))
    const given = pairs.from
    const taken = succeeding(order, given, pairs.to)
    requirePricesMet([...staying, ...taken], kept)
    requireRoom(order, { from: given, to: taken })
    const extrasOf = extrasToday(order, chargesFor(order, replica.state))
    const account = withLinesInstead(order, given, withNewPaper(order, taken), extrasOf)
    const differenceMinor = account.totalMinor - order.totalMinor
    requireLeft(order, -differenceMinor)
    requirePaid(payments, Math.max(0, differenceMinor), order.currency)
    const at = { at: numbers.at, by: by.username }
    const exchange = { operationId, from: given, to: taken.map(placeOf), differenceMinor, ...at }
    const next: Order = {
      ...order,
      ...account,
      exchanges: [...(order.exchanges ?? []), exchange],
    }
    if (differenceMinor > 0) {
      const money = { status: 'captured' as const, receipt: numbers.receipt(), at: numbers.at }
      const paid = paymentsOf(payments, operationId, money).map(payment =>
        payment.stripe ? { ...payment, askedAt: openCard(order)?.askedAt } : payment,
      )
      next.payments = [...withoutAsked(order, payments), ...paid]
    }
    const backMinor = -differenceMinor
    const back =
      backMinor <= 0 ? [] : await waysOf(connection, order, backMinor, { lines: given, isExchange: true }, to)
    next.refunds = [...order.refunds, ...refundsOf(back, [], { by, numbers })]
    return {
      order: next,
      action: 'exchange',
      detail: { differenceMinor, currency: order.currency, from: given.length, to: taken.length },
      others: [
        basketOf(baskets, basket),
        ...(await giftsSpent(connection, payments, order.currency)),
        ...(await creditOf(connection, order, back)),
      ],
    }
  }
}

/** The size of an exchange is the number of tickets returned or issued, whichever is greater. @throws Refusal `LIMIT_EXCEEDED` */
export function requireRoom({ exchanges = [] }: Order, next: { from: unknown[]; to: unknown[] }): void {
  const sizes = [...exchanges, next].map(({ from, to }) => Math.max(from.length, to.length))
  if (sum(sizes) > exchangedAtMost)
    throw new Refusal('LIMIT_EXCEEDED', { name: coded.thing.exchangesOfOrder(), limit: exchangedAtMost })
}

/** The basket whose places the order takes over. */
export function basketOf(baskets: OpenBaskets, basket: OpenBasket): Other {
  return {
    key: basket.key,
    modRevision: basket.modRevision,
    ops: [remove(basket.key)],
    refused: now => baskets.adopt(basket, now),
  }
}

/**
 * Swaps two customers' seats: each order keeps its prices and gets the other's place. The tickets must be of the same
 * type and for the same event. Both orders are compared, and both record the step's id.
 */
export function swapPlan(
  connection: Connection,
  step: { operationId: string; place: Place; with: { orderId: string; place: Place } },
): PlanStep {
  const { operationId, place, with: other } = step
  return async (order, { mark }) => {
    const kv = await connection.get(orderKey(other.orderId))
    const stored = kv && keyspace.order.edit(kv)
    if (!kv || !stored || stored.status === 'abandoned' || stored.orderId === order.orderId)
      throw new Refusal('NOT_FOUND', { what: 'order', id: other.orderId })
    const second = order.entries ? withEntries(stored) : stored
    requireAllowed(second, 'swap')
    const [mine] = requireKept(order, [place])
    const [theirs] = requireKept(second, [other.place])
    if (!mine || !theirs || mine.eventId !== theirs.eventId || mine.ticketType !== theirs.ticketType)
      throw new Refusal('NOT_ITS_TICKETS', { number: second.number, places: [other.place] })
    const after = withPlaceOf(order, mine, theirs)
    const done = isDone(second, operationId)
    const operations = done ? second.operations : [...second.operations, operationId]
    const steps = [...(second.steps ?? []), ...(done ? [] : [mark('swap')])]
    const secondAfter = { ...withPlaceOf(second, theirs, mine), operations, steps }
    return {
      order: after,
      action: 'swap',
      detail: { with: second.number, place: mine.placeLabel, other: theirs.placeLabel },
      others: [
        {
          key: kv.key,
          modRevision: kv.modRevision,
          ops: writeOrder(second, secondAfter),
        },
      ],
    }
  }
}

/** Moves the line `mine` to the place of `theirs`. The price paid is unchanged, and the ticket is reissued. */
function withPlaceOf(order: Order, mine: TicketLine, theirs: TicketLine): Order {
  const { areaId, slot, areaName, placeLabel, seatKind, door, viewNote } = theirs
  const seat = { areaId, slot, areaName, placeLabel, seatKind, door, viewNote }
  const at = order.lines.findLastIndex(line => isSamePlace(line, mine))
  const ticketId = doorIdOf(withTicketIds(order).lines[at] ?? mine)
  const moved = withHigherIssue(order, { ...mine, ...seat, ticketId })
  // If the order returned this place earlier, the later of its two lines is the valid one.
  const lines = order.lines.some(line => isSamePlace(line, theirs))
    ? [...order.lines.toSpliced(at, 1), moved]
    : order.lines.with(at, moved)
  return { ...order, lines }
}
