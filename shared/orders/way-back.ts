import { isCalledOff } from '../cancelling/called-off'
import { withAgencyMinor } from './elsewhere'
import { entriesOf, withEntries } from './entries'
import { addFunding, allocate, Balances, within } from './entries/balances'
import { owedBy } from './entries/book'
import type { Funding } from './entries/entry'
import type { Order, Payment, Place, Refund } from './order'
import { isSamePlace, keptLines } from './order-rules'
import { ticketIdOf } from './ticket-id'

/** A refund method. A refund to a gift card credits the card. */
type RefundDestination =
  | { method: 'cash' }
  | { method: 'card' }
  | { method: 'transfer' }
  | { method: 'gift'; code: string }

/** The refund method that matches the original payment. */
export function wayBack({ method, reference }: Payment | Refund): RefundDestination {
  if (method === 'gift') return { method, code: reference ?? '' }
  return { method: method === 'card' || method === 'transfer' ? method : 'cash' }
}

interface RefundShare<To = RefundDestination> {
  to: To
  amountMinor: number
  cameBefore?: true
}

/** What a refund is for. A refund of deposits is for nothing. */
export interface Returned {
  lines?: readonly Place[]
  /** Positions in the order's goods. */
  goods?: readonly number[] | undefined
  /** The tickets are being exchanged for cheaper ones, so the latest payment is refunded first. */
  isExchange?: boolean
}

/** Splits a refund over the payments that funded what is being returned. */
function sharesOf(stored: Order, dueMinor: number, { lines = [], goods = [], isExchange }: Returned) {
  const order = withEntries(stored)
  const balances = new Balances(order.entries ?? [])
  const returned = keptLines(order).filter(line => lines.some(place => isSamePlace(line, place)))
  const freed = balances.fundingOf([...returned.map(ticketIdOf), ...goods])
  const credit = addFunding({ ...balances.credit }, freed)
  const paymentIds = order.payments.map(({ paymentId }) => paymentId)
  if (isExchange) paymentIds.reverse()
  const limits = [within(freed, credit), within(credit), within(balances.refundable)]
  const funding = allocate(dueMinor, paymentIds, ...limits)
  // Several payments share an id if they stand for the gift card that paid for a rebooked order. They are refunded in turn.
  const refunded = addFunding({ ...balances.received }, balances.refundable, -1)
  return order.payments.flatMap(payment => {
    const { paymentId } = payment
    const goneMinor = Math.min(payment.amountMinor, refunded[paymentId] ?? 0)
    const amountMinor = Math.min(funding[paymentId] ?? 0, payment.amountMinor - goneMinor)
    addFunding(refunded, { [paymentId]: goneMinor }, -1)
    addFunding(funding, { [paymentId]: amountMinor }, -1)
    return amountMinor > 0 ? { payment, amountMinor } : []
  })
}

const toOwnMethod = ({ payment, amountMinor }: ReturnType<typeof sharesOf>[number]): RefundShare => ({
  to: wayBack(payment),
  amountMinor,
  ...(payment.method === 'before' && { cameBefore: true }),
})

/** The refund of a free ticket is a single zero amount. */
const orNothing = <To>(shares: RefundShare<To>[]): RefundShare<To | RefundDestination>[] =>
  shares.length > 0 ? shares : [{ to: { method: 'cash' }, amountMinor: 0 }]

/** How the venue refunds `dueMinor` to a customer at the counter. Money that was taken elsewhere is refunded in cash. */
export const waysBack = (order: Order, dueMinor: number, returned: Returned): RefundShare[] =>
  orNothing(sharesOf(order, dueMinor, returned).map(toOwnMethod))

/** Like `waysBack`, but money that an agency took is refunded by that agency. */
export const waysOwed = (order: Order, dueMinor: number, returned: Returned) =>
  orNothing<RefundDestination | { method: 'agency' }>(
    sharesOf(order, dueMinor, returned).map(share =>
      share.payment.method === 'agency'
        ? { to: { method: 'agency' }, amountMinor: share.amountMinor }
        : toOwnMethod(share),
    ),
  )

/** The payments that a refund draws on. */
export function paymentsBehind(order: Order, { refundId }: Refund): Payment[] {
  const funding: Funding = {}
  for (const entry of entriesOf(order))
    if (entry.refund === refundId && entry.from === 'credit') addFunding(funding, entry.funding)
  return order.payments.filter(({ paymentId }) => paymentId in funding)
}

/** The refunds that are due to this payment's method, and draw on no other payment of that method. */
export const dueFor = (order: Order, payment: Payment): Refund[] =>
  order.refunds.filter(refund => {
    if (refund.status !== 'due' || owedBy(refund) !== payment.method) return false
    const behind = paymentsBehind(order, refund).filter(({ method }) => method === payment.method)
    return behind.length === 1 && behind[0]?.paymentId === payment.paymentId
  })

/**
 * Whether this card payment has a refund due after a cancellation or postponement. Correcting the payment to cash would
 * allow the refund to be paid from the drawer.
 */
export const isDueToCard = (order: Order, payment: Payment): boolean =>
  payment.method === 'card' && dueFor(order, payment).some(refund => isCalledOff(order, refund))

/**
 * The refunds due that will be paid by `method`. For an agency, this is only as many as its money covers. With
 * `onlyBefore`, payments made at the venue keep their original method.
 */
export function goingBy(
  order: Pick<Order, 'payments' | 'refunds'>,
  due: readonly Refund[],
  method: string | undefined,
  onlyBefore = false,
): Refund[] {
  if (method !== 'agency') return due.filter(refund => method && (refund.cameBefore || !onlyBefore))
  const upTo = (n: number) => due.slice(0, n + 1).reduce((all, refund) => all + refund.amountMinor, 0)
  return due.filter((_, n) => n === 0 || upTo(n) <= withAgencyMinor(order))
}
