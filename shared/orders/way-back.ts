import { isCalledOff } from '../cancelling/called-off'
import type { RefundMethod } from '../selling/tender'
import { entriesOf, withEntries } from './entries'
import { addFunding, allocate, Balances, within } from './entries/balances'
import type { Funding } from './entries/entry'
import type { Order, Payment, PaymentMethod, Place, Refund } from './order'
import { isSamePlace, keptLines } from './order-rules'
import {
  dueWay,
  heldByThirdPartyMinor,
  isRefundedBy,
  isThirdParty,
  owedBy,
  owedFor,
  traitsOf,
} from './payment-methods'
import { ticketIdOf } from './ticket-id'
import { sum } from './worth'

/** How the venue refunds a payment: by the same method if it can, and otherwise in cash. */
export function wayBack(paid: Pick<Payment, 'method' | 'reference' | 'refundTo'>) {
  const { refundTo: method = 'cash' } = traitsOf(paid)
  return method === 'gift' ? { method, code: paid.reference ?? '' } : { method }
}

/** What a refund is for. A refund of deposits is for nothing. */
export interface Returned {
  lines?: readonly Place[]
  /** Positions in the order's goods. */
  goods?: readonly number[] | undefined
  /** The tickets are being exchanged for cheaper ones, so the latest payment is refunded first. */
  isExchange?: boolean
}

/** Splits a refund over the payments that funded what is being returned. A free ticket's refund is a zero amount in cash. */
function sharesOf(
  stored: Order,
  dueMinor: number,
  { lines = [], goods = [], isExchange }: Returned,
  among = stored.payments,
): { payment: Pick<Payment, 'method' | 'reference' | 'refundTo' | 'stripe'>; amountMinor: number }[] {
  const order = withEntries(stored)
  const balances = new Balances(order.entries ?? [])
  const returned = keptLines(order).filter(line => lines.some(place => isSamePlace(line, place)))
  const freed = balances.fundingOf([...returned.map(ticketIdOf), ...goods])
  const credit = addFunding({ ...balances.credit }, freed)
  const paymentIds = among.map(({ paymentId }) => paymentId)
  if (isExchange) paymentIds.reverse()
  const limits = [within(freed, credit), within(credit), within(balances.refundable)]
  const funding = allocate(dueMinor, paymentIds, ...limits)
  const shares = byPayment(order, funding).filter(({ amountMinor }) => amountMinor > 0)
  return shares.length > 0 ? shares : [{ payment: { method: 'cash' as const }, amountMinor: 0 }]
}

/**
 * Several payments share an id if they stand in for the gift card that paid for a rebooked order. Entries cannot tell
 * them apart, so each is limited to what its method has left.
 */
function byPayment({ payments, refunds }: Order, funding: Funding) {
  const left = { ...funding }
  const lastWithId = ({ paymentId }: Payment) => payments.findLast(other => other.paymentId === paymentId)
  return payments.map(payment => {
    const { paymentId, method } = payment
    const alike = payments.filter(other => other.method === method && other.status === 'captured')
    const usedMinor =
      sum(refunds.map(refund => (owedBy(refund) === method ? refund.amountMinor : 0))) +
      sum(alike.map(other => (other.paymentId === paymentId ? 0 : (funding[other.paymentId] ?? 0))))
    const methodMinor = Math.max(0, sum(alike.map(other => other.amountMinor)) - usedMinor)
    const atMostMinor =
      lastWithId(payment) === payment ? Infinity : Math.min(payment.amountMinor, methodMinor)
    const amountMinor = Math.min(left[paymentId] ?? 0, atMostMinor)
    addFunding(left, { [paymentId]: amountMinor }, -1)
    return { payment, amountMinor }
  })
}

/** How the venue refunds `dueMinor` to a customer at the counter. */
export const waysBack = (order: Order, dueMinor: number, returned: Returned) =>
  sharesOf(order, dueMinor, returned).map(({ payment, amountMinor }) => ({
    to: wayBack(payment),
    amountMinor,
    ...(payment.stripe && { stripe: payment.stripe }),
  }))

/**
 * A refund by a method that the cashier has chosen. A card refund is split among the order's Stripe payments, because
 * Stripe refunds each charge separately. Whatever they do not cover goes to the till's card terminal.
 */
export function waysTo(order: Order, dueMinor: number, returned: Returned, to: RefundMethod) {
  const cards = order.payments.filter(({ method }) => method === 'card')
  const shares = to.method === 'card' && !to.reference ? sharesOf(order, dueMinor, returned, cards) : []
  const parts = shares.flatMap(({ payment: { stripe }, amountMinor }) =>
    stripe ? { to, amountMinor, stripe } : [],
  )
  const restMinor = dueMinor - sum(parts.map(({ amountMinor }) => amountMinor))
  return restMinor > 0 || parts.length === 0 ? [...parts, { to, amountMinor: restMinor }] : parts
}

/** Like `waysBack`, but money that a third party holds is refunded by that party. `owed` records a share as a refund due. */
export const waysOwed = (order: Order, dueMinor: number, returned: Returned) =>
  sharesOf(order, dueMinor, returned).map(({ payment, amountMinor }) => {
    const { refundedBy } = traitsOf(payment)
    const to = refundedBy ? { method: refundedBy } : wayBack(payment)
    return { to, amountMinor, owed: owedFor(payment), stripe: payment.stripe }
  })

/** The payments that a refund draws on. */
export function paymentsBehind(order: Order, { refundId }: Refund): Payment[] {
  const funding: Funding = {}
  for (const entry of entriesOf(order))
    if (entry.refund === refundId && (entry.from === 'credit' || entry.to === 'due'))
      addFunding(funding, entry.funding)
  return order.payments.filter(({ paymentId }) => paymentId in funding)
}

/**
 * The refunds that are due to this payment. An earlier release could make one refund for several payments of a method,
 * and gave it to the first payment that was large enough.
 */
export const dueFor = (order: Order, payment: Payment): Refund[] =>
  order.refunds.filter(refund => {
    if (refund.status !== 'due' || !isRefundedBy(payment, owedBy(refund))) return false
    const behind = paymentsBehind(order, refund).filter(({ method }) => method === payment.method)
    const owner =
      behind.length === 1 ? behind[0] : behind.find(paid => paid.amountMinor >= refund.amountMinor)
    return owner?.paymentId === payment.paymentId
  })

/**
 * Whether correcting a payment to the method `to` needs approval, because it could take cash from the drawer: either by
 * lowering the cash expected once the sale `isPast` voiding, or by redirecting a refund for a cancellation or postponement.
 */
export const isLateCorrection = (
  order: Order,
  payment: Payment,
  to: PaymentMethod,
  isPast: boolean,
): boolean =>
  (to !== 'cash' && isPast) ||
  (to !== 'card' &&
    payment.method !== 'cash' &&
    dueFor(order, payment).some(refund => isCalledOff(order, refund)))

/**
 * The refunds due that will be paid by `method`, and whether that departs from a known original method. A third party
 * pays only as many as its money covers. With `onlyUnknown`, the refunds whose method is known keep it.
 */
export function payoutOf(order: Order, due: readonly Refund[], method?: PaymentMethod, onlyUnknown = false) {
  if (!method) return { diverted: [], isOtherWay: false }
  const upTo = (n: number) => due.slice(0, n + 1).reduce((all, refund) => all + refund.amountMinor, 0)
  const diverted = due.filter((refund, n) =>
    isThirdParty({ method })
      ? n === 0 || upTo(n) <= heldByThirdPartyMinor(order)
      : !onlyUnknown || !dueWay(refund),
  )
  const isOtherWay = (onlyUnknown ? diverted : due).some(refund => (dueWay(refund) ?? method) !== method)
  return { diverted, isOtherWay }
}
