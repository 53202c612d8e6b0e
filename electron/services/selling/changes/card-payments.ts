import type { Detail } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import { restMinor } from '#shared/orders/deposits'
import type { Order, Payment } from '#shared/orders/order'
import { goodsMinor, isCollected, openCard } from '#shared/orders/order-rules'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import type { Connection } from '../../../cluster/etcd/model'
import { giftMoves, giftsSpent } from './gifts'
import type { PlanStep, StepNumbers, StepPlan } from './step-plan'
import { type CollectionTender, paymentsOf, requirePaid } from './tenders'

/*
 * Card payments, which bypass the cash drawer. Each card is a separate payment, pending until its device reports a final
 * result (`LastWord`). Cards are charged one at a time. Until all are settled, the order is `paying` and keeps its
 * places.
 */

/** The outcome of a card payment, reported by the device or by a supervisor who checked the device. */
export type CardPaymentResolution = {
  /** Identifies the payment, so that a late result is not applied to the next card. */
  paymentId: string
  outcome: 'charged' | 'not-charged' | 'refund-due'
  reference?: string | undefined
  cardLastFour?: string | undefined
  stripe?: Payment['stripe']
} & ({ by: 'device' | 'stripe' } | { by: 'supervisor'; reason: string })

/**
 * The order's pending card payment.
 * @throws Refusal `ORDER_IS` unless that payment is `paymentId`, or if a device reports on an online payment
 */
function requireOpen(order: Order, paymentId: string, by: CardPaymentResolution['by'] = 'device'): Payment {
  const card = openCard(order)
  if (card?.paymentId !== paymentId || (card.stripe && by === 'device'))
    throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
  return card
}

/**
 * Returns the order with these payments. It is `paying` while a card is pending, and otherwise `sold`, or `reserved`
 * again after a deposit. Cash and gift card payments are captured only when no card is pending.
 */
export function waitingOrSold(
  order: Order,
  payments: readonly Payment[],
  { terminalId, numbers }: { terminalId: string; numbers: StepNumbers },
): Order {
  if (openCard({ payments })) return { ...order, status: 'paying', payments: [...payments] }
  const taken = payments.map(payment => (payment.status === 'pending' ? captured(payment, numbers) : payment))
  const isDeposit = payments.findLast(({ status }) => status !== 'declined')?.isDeposit
  if (isDeposit && restMinor({ ...order, payments: taken }) > 0)
    return { ...order, status: 'reserved', payments: taken }
  const sold: Order = {
    ...order,
    status: 'sold',
    settledAt: numbers.at,
    ...(terminalId !== order.terminalId && { settledBy: terminalId }),
    payments: taken,
  }
  delete sold.reservedUntil
  return sold
}

export const captured = (payment: Payment, numbers: StepNumbers): Payment => ({
  ...payment,
  status: 'captured',
  receipt: numbers.receipt(),
  at: numbers.at,
  ...(payment.isDeposit && { takenIn: numbers.operationId }),
})

/** Records the step as a sale if the order is now paid, or as a deposit if it is reserved. Otherwise, the action is `or`. */
export function paidOr(
  or: 'payment-begun' | 'card-charged' | 'card-replaced',
  order: Order,
  detail: Pick<Detail<'sale'>, 'lastWord' | 'insteadOf'> = {},
): StepPlan {
  const { totalMinor, currency, lines, invoice } = order
  if (order.status === 'reserved')
    return { order, action: 'deposit', detail: { restMinor: restMinor(order), currency, ...detail } }
  const sale = { totalMinor, currency, tickets: lines.length, ...(invoice && { invoice: invoice.number }) }
  return { order, action: order.status === 'sold' ? 'sale' : or, detail: { ...sale, ...detail } }
}

/**
 * Applies the final result of an order's pending card payment:
 * - `charged`: the next card is charged, or the order is sold;
 * - `not-charged`: the customer has no other way to pay, so the order is released;
 * - `refund-due`: the order is released although this card was charged.
 *
 * When an order is released, its card charges become refunds due and its gift cards are credited again. Deposits are
 * kept. A card payment for an exchange leaves the order unchanged.
 */
export function settlePaymentPlan(
  connection: Connection,
  step: { terminalId: string; word: CardPaymentResolution },
): PlanStep {
  const { terminalId, word } = step
  const { outcome, reference, cardLastFour, stripe, by } = word
  const printed = {
    ...(reference && { reference }),
    ...(cardLastFour && { cardLastFour }),
    ...(stripe && { stripe }),
  }
  const lastWord = { by, ...('reason' in word && { reason: word.reason }) }
  return async (order, numbers) => {
    const card = requireOpen(order, word.paymentId, by)
    // A charge counts on the day that it is confirmed, like its posting.
    const settled: Payment = { ...card, ...printed, ...(outcome !== 'not-charged' && { at: numbers.at }) }
    const withCard = (after: Payment) => order.payments.map(payment => (payment === card ? after : payment))
    if (order.status !== 'paying') {
      const isCharged = outcome !== 'not-charged'
      const { amountMinor } = card
      return {
        order: {
          ...order,
          payments: withCard({ ...settled, status: isCharged ? 'refund-due' : 'declined' }),
        },
        action: isCharged ? 'card-refund-due' : 'card-not-charged',
        detail: { amountMinor, currency: order.currency, lastWord },
      }
    }
    if (outcome === 'charged') {
      const paid = withCard(captured(settled, numbers))
      return paidOr('card-charged', waitingOrSold(order, paid, { terminalId, numbers }), { lastWord })
    }
    const payments = withCard({ ...settled, status: outcome === 'refund-due' ? outcome : 'declined' }).map(
      (payment): Payment => {
        if (payment.status === 'pending') return { ...payment, status: 'declined' }
        return payment.status === 'captured' && !payment.isDeposit
          ? { ...payment, status: 'refund-due' }
          : payment
      },
    )
    const isDue = payments.some(({ status }) => status === 'refund-due')
    return {
      order: isCollected(order)
        ? { ...withoutAddedGoods(order), status: 'reserved', payments }
        : { ...order, status: 'released', payments },
      action: isDue ? 'payment-refund-due' : 'payment-not-charged',
      detail: { outcome, lastWord },
      others: await giftMoves(connection, pendingGifts(order), order.currency),
    }
  }
}

/** The reservation without the merchandise that the customer added at the counter. */
function withoutAddedGoods(order: Order): Order {
  const { goods = [], ...rest } = order
  const kept = goods.filter(({ addedIn }) => addedIn === undefined)
  const totalMinor = order.totalMinor - goodsMinor(goods) + goodsMinor(kept)
  return { ...rest, totalMinor, ...(kept.length > 0 && { goods: kept }) }
}

/**
 * Replaces a failed card payment with cash, a gift card, or another card, which is charged next. The order keeps its
 * places between the decline and the customer's next attempt.
 * @throws Refusal `PAYMENT_WRONG` unless the replacement equals the card's amount
 */
export function payInsteadPlan(
  connection: Connection,
  step: { operationId: string; terminalId: string; paymentId: string; payments: readonly CollectionTender[] },
): PlanStep {
  const { operationId, terminalId, paymentId, payments } = step
  return async (order, numbers) => {
    const card = requireOpen(order, paymentId)
    requirePaid(payments, card.amountMinor, order.currency)
    const paid = withChangeUsed(order.payments, payments)
    const instead = paymentsOf(paid.tenders, operationId, {
      status: 'pending',
      askedAt: terminalId,
      at: numbers.at,
    }).map(payment => (card.isDeposit ? { ...payment, isDeposit: true } : payment))
    const all = paid.payments.flatMap((payment): Payment[] =>
      payment === card ? [{ ...card, status: 'declined' }, ...instead] : [payment],
    )
    const after = waitingOrSold(order, all, { terminalId, numbers })
    return {
      ...paidOr('card-replaced', after, { lastWord: { by: 'device' }, insteadOf: 'card' }),
      others: await giftsSpent(connection, payments, order.currency),
    }
  }
}

/** Change that has not been handed over yet counts towards the new cash payment, which then records all the change. */
function withChangeUsed(payments: readonly Payment[], tenders: readonly CollectionTender[]) {
  const cash = tenders.findLast(tender => tender.method === 'cash')
  if (!cash) return { payments, tenders }
  const inHand = payments.filter(({ method, status }) => method === 'cash' && status === 'pending')
  const tenderedMinor = inHand.reduce(
    (sum, payment) => sum + handedMinor(payment) - movedMinor(payment),
    cash.tenderedMinor,
  )
  return {
    payments: payments.map(payment =>
      inHand.includes(payment) ? { ...payment, tenderedMinor: payment.amountMinor } : payment,
    ),
    tenders: tenders.map(tender => (tender === cash ? { ...cash, tenderedMinor } : tender)),
  }
}

/** The pending gift card payments of an unsold order, as credits. */
const pendingGifts = ({ payments }: Order) =>
  payments.flatMap(({ method, status, reference, amountMinor }) =>
    method === 'gift' && status === 'pending' ? [{ code: reference ?? '', byMinor: amountMinor }] : [],
  )
