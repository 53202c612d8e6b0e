import { isCalledOff } from '../cancelling/called-off'
import { entriesOf, withEntries } from './entries'
import { addFunding, allocate, Balances, within } from './entries/balances'
import type { Funding } from './entries/entry'
import type { Order, Payment, PaymentMethod, Place, Refund } from './order'
import { isSamePlace, keptLines } from './order-rules'
import { dueWay, heldByThirdPartyMinor, isThirdParty, owedBy, owedFor, traitsOf } from './payment-methods'
import { ticketIdOf } from './ticket-id'

/** How the venue refunds a payment: by the same method if it can, and otherwise in cash. */
export function wayBack(paid: Pick<Payment, 'method' | 'reference'>) {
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
  const shares = order.payments.flatMap(payment => {
    const { paymentId } = payment
    const goneMinor = Math.min(payment.amountMinor, refunded[paymentId] ?? 0)
    const amountMinor = Math.min(funding[paymentId] ?? 0, payment.amountMinor - goneMinor)
    addFunding(refunded, { [paymentId]: goneMinor }, -1)
    addFunding(funding, { [paymentId]: amountMinor }, -1)
    return amountMinor > 0 ? { payment, amountMinor } : []
  })
  return shares.length > 0 ? shares : [{ payment: { method: 'cash' as const }, amountMinor: 0 }]
}

/** How the venue refunds `dueMinor` to a customer at the counter. */
export const waysBack = (order: Order, dueMinor: number, returned: Returned) =>
  sharesOf(order, dueMinor, returned).map(({ payment, amountMinor }) => ({
    to: wayBack(payment),
    amountMinor,
  }))

/** Like `waysBack`, but money that a third party holds is refunded by that party. `owed` records a share as a refund due. */
export const waysOwed = (order: Order, dueMinor: number, returned: Returned) =>
  sharesOf(order, dueMinor, returned).map(({ payment, amountMinor }) => {
    const { refundedBy } = traitsOf(payment)
    return { to: refundedBy ? { method: refundedBy } : wayBack(payment), amountMinor, owed: owedFor(payment) }
  })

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
