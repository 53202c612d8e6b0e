import { isManualTicketDueBack } from '#shared/cancelling/called-off'
import { keptGoods, leftForTicketsMinor } from '#shared/codes/goods'
import { Refusal } from '#shared/contract/refusals'
import { depositedMinor } from '#shared/orders/deposits'
import type { GoodsLine, Order, Place, Refund, TicketLine } from '#shared/orders/order'
import { goodsMinor, isSamePlace, keptLines, refundableMinor } from '#shared/orders/order-rules'
import { canBeVoided, heldByThirdPartyMinor, thirdPartyOf, traitsOf } from '#shared/orders/payment-methods'
import type { StripeCharge } from '#shared/orders/stripe-charge'
import { type Returned, wayBack, waysBack, waysOwed, waysTo } from '#shared/orders/way-back'
import type { Connection } from '../../../cluster/etcd/model'
import { asFirstPaid } from '../../orders'
import type { AgoMs } from '../../settings'
import type { Seller } from '../seller'
import { giftMoves } from './gifts'
import type { PlanStep, StepNumbers, StepPlan } from './step-plan'
import type { RefundMethod } from './tenders'

interface RefundPart {
  to: RefundMethod
  amountMinor: number
  stripe?: StripeCharge | undefined
}

/** The order's tickets for these places. @throws Refusal `NOT_ITS_TICKETS` if the order has no current ticket for a place */
export function requireKept(order: Order, places: readonly Place[]): TicketLine[] {
  const kept = keptLines(order)
  const found = places.map(place => kept.find(line => isSamePlace(line, place)))
  const missing = places.filter((_, n) => !found[n])
  const distinct = new Set(found)
  if (missing.length > 0 || distinct.size < places.length)
    throw new Refusal('NOT_ITS_TICKETS', { number: order.number, places: missing })
  return found.filter(line => line !== undefined)
}

/**
 * Limits a refund to the money left on the order. If an exchange has already refunded a difference, this can be less than
 * the cost of the tickets.
 * @throws Refusal `REFUND_TOO_HIGH`
 */
export function requireLeft(order: Order, askedMinor: number, worthMinor = askedMinor): void {
  const atMostMinor = Math.min(worthMinor, leftForTicketsMinor(order))
  if (askedMinor > atMostMinor)
    throw new Refusal('REFUND_TOO_HIGH', { askedMinor, atMostMinor, currency: order.currency })
}

/** @throws Refusal `REFUND_TOO_HIGH` if a step would require a third party to refund more than it holds for the order */
export function requireThirdPartyHas(before: Order, after: Order): void {
  const [atMostMinor, leftMinor] = [heldByThirdPartyMinor(before), heldByThirdPartyMinor(after)]
  if (leftMinor < 0)
    throw new Refusal('REFUND_TOO_HIGH', {
      askedMinor: atMostMinor - leftMinor,
      atMostMinor,
      currency: after.currency,
    })
}

/** The order's goods at these positions. @throws Refusal `EDITED_MEANWHILE` if one has already been returned */
function requireGoods({ goods = [], number }: Order, positions: readonly number[]): GoodsLine[] {
  const found = goods.filter((line, n) => positions.includes(n) && !line.returnedIn)
  if (found.length < positions.length) throw new Refusal('EDITED_MEANWHILE', { what: number })
  return found
}

export const withReturned = (order: Order, back: readonly GoodsLine[], returnedIn: string): Order =>
  order.goods
    ? { ...order, goods: order.goods.map(line => (back.includes(line) ? { ...line, returnedIn } : line)) }
    : order

/**
 * Refunds `amountMinor` for the tickets, and the full price for the goods. If `to` is omitted, each part goes back to its
 * original payment method.
 */
export function refundPlan(
  connection: Connection,
  by: Seller,
  step: {
    operationId: string
    places: readonly Place[]
    goods?: readonly number[] | undefined
    amountMinor: number
    to?: RefundMethod | undefined
    reason?: string | undefined
  },
): PlanStep {
  const { operationId, places, to, reason } = step
  return async (order, numbers) => {
    const lines = requireKept(order, places)
    const goods = requireGoods(order, step.goods ?? [])
    requireLeft(order, step.amountMinor, refundableMinor(order, lines))
    const amountMinor = step.amountMinor + goodsMinor(goods)
    const returned = { lines, goods: step.goods }
    const back =
      to && to.method === thirdPartyOf(order)
        ? waysOwed(order, amountMinor, returned)
        : await waysOf(connection, order, amountMinor, returned, to)
    const refunds = [...order.refunds, ...refundsOf(back, lines, { by, reason, numbers })]
    const method = back.length === 1 && { method: back[0]?.to.method }
    return {
      order: { ...withReturned(order, goods, operationId), refunds },
      action: 'refund',
      detail: { amountMinor, currency: order.currency, ...method, tickets: lines.length },
      others: await creditOf(connection, order, back),
    }
  }
}

/** How a refund is paid: by the method `to`, or else to the payments that funded what is being returned. */
export async function waysOf(
  connection: Connection,
  order: Order,
  amountMinor: number,
  returned: Returned,
  to: RefundMethod | undefined,
): Promise<RefundPart[]> {
  const paid = await asFirstPaid(connection, order)
  return to ? waysTo(paid, amountMinor, returned, to) : waysBack(paid, amountMinor, returned)
}

/** Voids a sale as if it had never been made. Every payment is refunded to its original method. */
export function voidPlan(
  connection: Connection,
  by: Seller,
  step: {
    operationId: string
    agoMs: AgoMs
    voidWithinMs: number
    reason?: string | undefined
  },
): PlanStep {
  const { operationId, agoMs, voidWithinMs, reason } = step
  return async (order, numbers): Promise<StepPlan> => {
    const isDueBack = isManualTicketDueBack(order)
    const { payments } = await asFirstPaid(connection, order)
    if ((order.refunds.length > 0 && !isDueBack) || order.exchanges || !canBeVoided(payments))
      throw notPlain(order)
    const captured = payments.filter(({ status }) => status === 'captured')
    // Entering a manual ticket did not charge a card, so voiding it does not refund one.
    const onPaper = order.blank !== undefined && { reference: `#${order.blank}` }
    const back = captured.map(payment => {
      const to = wayBack(payment)
      // The customer gets their own cheque or voucher back.
      const handedBack = traitsOf(to).isRefundedByHand && { reference: payment.reference }
      const { amountMinor, stripe } = payment
      return { to: { ...to, ...handedBack, ...onPaper }, amountMinor, stripe }
    })
    const refunds = isDueBack
      ? order.refunds.map(due => ({ ...asPaid(due, by, numbers), reason }))
      : refundsOf(back, order.lines, { by, reason, numbers, isVoid: true })
    return {
      order: { ...withReturned(order, keptGoods(order), operationId), status: 'void', refunds },
      action: 'void',
      // A deposit was paid before this sale, so refunding it goes beyond correcting a mistake.
      isLate: depositedMinor(order) > 0 || agoMs(order, order.settledAt ?? order.startedAt) > voidWithinMs,
      detail: {
        amountMinor: back.reduce((sum, part) => sum + part.amountMinor, 0),
        currency: order.currency,
      },
      others: await creditOf(connection, order, back, { isRefund: false }),
    }
  }
}

/** Builds one refund per method, and lists the tickets on the first. A reference means that the refund was already made. */
export function refundsOf(
  back: readonly RefundPart[],
  lines: readonly TicketLine[],
  {
    by,
    reason,
    numbers,
    isVoid,
  }: { by: Seller; reason?: string | undefined; numbers: StepNumbers; isVoid?: boolean },
): Refund[] {
  const { operationId } = numbers
  const isByHand = (to: RefundMethod) =>
    to.method === 'card' ? by.refundsByHand : traitsOf(to).isRefundedByHand && !isVoid
  return back.map(({ to, amountMinor, stripe }, n) => ({
    refundId: `${operationId}.${n + 1}`,
    operationId,
    amountMinor,
    by: by.username,
    lines: n === 0 ? lines.map(placeOf) : [],
    ...(stripe && { stripe }),
    ...((stripe ? stripe.isInterac : isByHand(to)) && !('reference' in to && to.reference) && amountMinor > 0
      ? { method: to.method, status: 'due' as const, at: numbers.at }
      : moneyBack(to, numbers)),
    ...(reason && { reason }),
  }))
}

/** A partly refunded or exchanged order cannot be voided, but the remainder can be refunded. */
const notPlain = (order: Order) => new Refusal('ORDER_IS', { number: order.number, status: order.status })

export const placeOf = ({ eventId, areaId, slot }: Place): Place => ({ eventId, areaId, slot })

/** The fields of a refund that record how it was paid. */
export function moneyBack(to: RefundMethod, numbers: StepNumbers) {
  const { method } = to
  const reference = 'code' in to ? to.code : 'reference' in to ? to.reference : undefined
  return { method, receipt: numbers.receipt(), at: numbers.at, ...(reference && { reference }) }
}

/** The gift card credits for these refunds. */
export function creditOf(
  connection: Connection,
  { currency, payments }: Order,
  back: readonly { to: RefundMethod; amountMinor: number }[],
  { isRefund = true } = {},
) {
  const credited = back.flatMap(({ to, amountMinor }) =>
    to.method === 'gift'
      ? [
          {
            code: to.code,
            byMinor: amountMinor,
            isRefund,
            isOtherCard: payments.every(payment => payment.reference !== to.code),
          },
        ]
      : [],
  )
  return giftMoves(connection, credited, currency)
}

/** Marks a due refund as paid, either by its own method or by the method given in `to`. */
export const asPaid = (refund: Refund, by: Seller, numbers: StepNumbers, to?: RefundMethod): Refund => ({
  ...refund,
  status: 'paid',
  dueSince: refund.at,
  receipt: numbers.receipt(),
  at: numbers.at,
  by: by.username,
  ...(to && moneyBack(to, numbers)),
  ...(to && to.method !== refund.method && { dueBy: refund.method }),
  // A card terminal's reference means that the card has already been refunded there.
  ...(refund.stripe && to?.method === 'card' && to.reference && { stripe: undefined }),
})
