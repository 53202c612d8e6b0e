import { keyNameOf } from '../api/api-keys'
import { dueCalledOff } from '../cancelling/called-off'
import type { Order, Payment, Refund } from './order'
import { dueFor, paymentsBehind } from './way-back'

/** The API key name of the shop that took this payment. Gift card payments always belong to the venue. */
export function shopThatTook({ orderId, seller, steps = [] }: Order, payment: Payment): string | undefined {
  if (payment.method !== 'card' && payment.method !== 'transfer') return undefined
  const takenIn = payment.paymentId.replace(/\.\d+$/, '')
  const taker = takenIn === orderId ? seller : steps.find(step => step.operationId === takenIn)?.by
  return keyNameOf(taker ?? '')
}

/** The reference that identifies a payment at its provider. Each shop has its own provider, so the shop's name comes first. */
export const referenceOf = (order: Order, payment: Payment): string | undefined =>
  [shopThatTook(order, payment), payment.reference].filter(Boolean).join(': ') || undefined

/**
 * The refunds that shops owe for a cancelled performance. Excludes any refund that a cashier has started, because the
 * cashier may be keying it into a card terminal.
 */
export function dueFromShops(order: Order): { shop: string; refund: Refund; payment: Payment }[] {
  return dueCalledOff(order).flatMap(refund => {
    const payment = order.payments.find(
      payment => payment.status === 'captured' && dueFor(order, payment).includes(refund),
    )
    const shop = payment && shopThatTook(order, payment)
    return payment && shop ? { shop, refund, payment } : []
  })
}

/** The shop that paid this refund, or is due to pay it. */
export const shopThatPays = (order: Order, refund: Refund): string | undefined =>
  refund.status !== 'due' && refund.method !== 'gift'
    ? keyNameOf(refund.by)
    : dueFromShops(order).find(due => due.refund === refund)?.shop

/** The payment that a shop's refund reverses. */
export function paymentBehind(order: Order, refund: Refund): Payment | undefined {
  const shop = shopThatPays(order, refund)
  const taken = paymentsBehind(order, refund).filter(
    payment => shop && payment.method === refund.method && shopThatTook(order, payment) === shop,
  )
  return taken.length === 1 ? taken[0] : undefined
}
