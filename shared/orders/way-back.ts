import { dueFromAgency, isElsewhere, withAgencyMinor } from './elsewhere'
import { type Order, type Payment, type Place, type Refund, ticketsMinor } from './order'
import { isSamePlace, keptLines } from './order-rules'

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

/** The method of the payment being refunded, regardless of how the refund was eventually paid. */
const owedBy = ({ dueBy, method, cameBefore }: Refund) => (cameBefore ? 'before' : (dueBy ?? method))

interface RefundShare<To = RefundDestination> {
  to: To
  amountMinor: number
  cameBefore?: true
}

/** Splits `dueMinor` over the payments that have not been refunded yet. For a free ticket, returns a single zero amount. */
export function waysBack(order: Pick<Order, 'payments' | 'refunds'>, dueMinor: number): RefundShare[] {
  const returned = new Map<string, number>()
  const wayOf = (method: string, reference: string | undefined) =>
    method === 'gift' ? `gift ${reference}` : method
  for (const refund of order.refunds) {
    const way = wayOf(owedBy(refund), refund.reference)
    returned.set(way, (returned.get(way) ?? 0) + refund.amountMinor)
  }
  let leftMinor = dueMinor
  const parts: RefundShare[] = []
  const take = (to: RefundDestination, atMostMinor: number, cameBefore = false) => {
    const amountMinor = Math.min(leftMinor, atMostMinor)
    leftMinor -= amountMinor
    if (amountMinor > 0) parts.push({ to, amountMinor, ...(cameBefore && { cameBefore }) })
  }
  for (const payment of order.payments) {
    const { method, status, amountMinor, reference } = payment
    if (status !== 'captured') continue
    const way = wayOf(method, reference)
    const goneMinor = Math.min(amountMinor, returned.get(way) ?? 0)
    returned.set(way, (returned.get(way) ?? 0) - goneMinor)
    take(wayBack(payment), amountMinor - goneMinor, method === 'before')
  }
  // If an earlier refund used another method, there can be a remainder that matches no payment.
  take({ method: 'cash' }, leftMinor)
  return parts.length > 0 ? parts : [{ to: { method: 'cash' }, amountMinor: 0 }]
}

/** The refunds due against this payment. As in `waysBack`, each method's refunds are allocated to its payments in order. */
export function dueFor(order: Pick<Order, 'payments' | 'refunds'>, payment: Payment): Refund[] {
  const payments = order.payments.filter(
    other => other.method === payment.method && other.status === 'captured',
  )
  const refunds = order.refunds.filter(refund => owedBy(refund) === payment.method)
  const beforeMinor = (all: readonly (Payment | Refund)[], one: Payment | Refund) =>
    all.slice(0, all.indexOf(one)).reduce((sum, other) => sum + other.amountMinor, 0)
  return refunds.filter(refund => {
    const fromMinor = beforeMinor(refunds, refund) - beforeMinor(payments, payment)
    const isWithin = fromMinor >= 0 && fromMinor + refund.amountMinor <= payment.amountMinor
    return refund.status === 'due' && (payments.length === 1 || isWithin)
  })
}

const freeAtAgencyMinor = (order: Pick<Order, 'payments' | 'refunds'>): number =>
  dueFromAgency(order).reduce((left, refund) => left - refund.amountMinor, withAgencyMinor(order))

/**
 * The amount that an agency holds for these tickets. Tickets that still have their original seats are valued at the
 * agency's prices, and exchanged tickets share the rest of the agency's money.
 */
function agencyShareMinor(order: Order, lines: readonly Place[]): number {
  const listedMinor = (line: Place) =>
    order.elsewhere?.tickets.find(ticket => !ticket.isCancelled && isSamePlace(ticket, line))?.priceMinor
  const isExchanged = (line: Place) => listedMinor(line) === undefined
  const worthOf = (those: readonly Place[]) =>
    those.reduce((all, ticket) => all + (listedMinor(ticket) ?? 0), 0)
  const kept = keptLines(order)
  const restMinor = Math.max(0, freeAtAgencyMinor(order) - worthOf(kept))
  const exchanged = lines.filter(isExchanged).length
  return worthOf(lines) + (exchanged && Math.round((restMinor * exchanged) / kept.filter(isExchanged).length))
}

/**
 * The agency refunds `dueMinor`, up to the amount that it holds for these tickets. The rest was paid at the venue and is
 * refunded to the original payment method.
 */
export function throughAgency(
  order: Order,
  dueMinor: number,
  lines: readonly Place[],
): RefundShare<RefundDestination | { method: 'agency' }>[] {
  const isPart = lines.length > 0 && lines.length < keptLines(order).length
  const atMostMinor = Math.min(freeAtAgencyMinor(order), isPart ? agencyShareMinor(order, lines) : Infinity)
  const amountMinor = Math.min(dueMinor, freeAtAgencyMinor(order) > 0 ? atMostMinor : dueMinor)
  const here = {
    payments: order.payments.filter(payment => !isElsewhere(payment)),
    refunds: order.refunds.filter(refund => !isElsewhere(refund)),
  }
  const rest = amountMinor < dueMinor ? waysBack(here, dueMinor - amountMinor) : []
  return [{ to: { method: 'agency' } as const, amountMinor }, ...rest]
}

/**
 * An order's payments. Those taken by the previous system are capped at what it charged for these tickets, or for the
 * tickets that they replaced.
 */
function paidFor(order: Order, lines: readonly Place[]): Pick<Order, 'payments' | 'refunds'> {
  const old = order.elsewhere?.tickets.filter(ticket => !ticket.isCancelled) ?? []
  const isAmong = (those: readonly Place[]) => (place: Place) =>
    those.some(candidate => isSamePlace(candidate, place))
  const exchangedOf = (those: readonly Place[]) => those.filter(line => !isAmong(old)(line)).length
  const cameBefore = order.elsewhere && order.payments.some(payment => payment.method === 'before')
  if (exchangedOf(lines) === 0 || !cameBefore) return order
  const givenMinor = ticketsMinor(old.filter(ticket => !isAmong(order.lines)(ticket)))
  const shareMinor =
    ticketsMinor(old.filter(isAmong(lines))) +
    Math.round((givenMinor * exchangedOf(lines)) / exchangedOf(order.lines))
  const goneMinor = order.refunds.reduce(
    (all, refund) => all + (owedBy(refund) === 'before' ? refund.amountMinor : 0),
    0,
  )
  const payments = order.payments.map(payment =>
    payment.method === 'before'
      ? { ...payment, amountMinor: Math.min(payment.amountMinor, goneMinor + shareMinor) }
      : payment,
  )
  return { payments, refunds: order.refunds }
}

/** Like `waysBack`, but for a customer who is not at the counter. Money taken by an agency must be refunded by that agency. */
export const waysOwed = (order: Order, dueMinor: number, lines: readonly Place[]) =>
  dueMinor > 0 && freeAtAgencyMinor(order) > 0
    ? throughAgency(order, dueMinor, lines)
    : waysBack(paidFor(order, lines), dueMinor)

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
