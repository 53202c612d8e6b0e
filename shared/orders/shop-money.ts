import { keyNameOf } from '../api/api-keys'
import { dueCalledOff } from '../cancelling/called-off'
import type { Order, Payment, Refund } from './order'
import { dueFor } from './way-back'

/** The name of the key whose program took this money. A gift card's money is always the venue's. */
export function shopThatTook({ orderId, seller, steps = [] }: Order, payment: Payment): string | undefined {
  if (payment.method !== 'card' && payment.method !== 'transfer') return undefined
  const takenIn = payment.paymentId.replace(/\.\d+$/, '')
  const taker = takenIn === orderId ? seller : steps.find(step => step.operationId === takenIn)?.by
  return keyNameOf(taker ?? '')
}

/** What finds a payment at its provider. A shop has a provider of its own, so its name comes first. */
export const referenceOf = (order: Order, payment: Payment): string | undefined =>
  [shopThatTook(order, payment), payment.reference].filter(Boolean).join(': ') || undefined

/**
 * What shops are to give back: the money that they took for a performance that was called off. A refund that a cashier
 * has begun is not among it, because she may be keying it into her card terminal.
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

/** The shop that has given this refund, or is to give it. */
export const shopThatPays = (order: Order, refund: Refund): string | undefined =>
  refund.status !== 'due' && refund.method !== 'gift'
    ? keyNameOf(refund.by)
    : dueFromShops(order).find(due => due.refund === refund)?.shop

/** The payment that a shop gives back with this refund. A paid refund names none, so the shop must have taken only one. */
export function paymentBehind(order: Order, refund: Refund): Payment | undefined {
  if (refund.status === 'due') return dueFromShops(order).find(due => due.refund === refund)?.payment
  const shop = shopThatPays(order, refund)
  const taken = order.payments.filter(
    payment => shop && payment.method === refund.method && shopThatTook(order, payment) === shop,
  )
  return taken.length === 1 ? taken[0] : undefined
}
