import { amountOf } from '#shared/drawers/figures'
import { withEntries } from '#shared/orders/entries/index'
import type { Order, Payment } from '#shared/orders/order'
import { owedBy } from '#shared/orders/payment-methods'
import { referenceOf } from '#shared/orders/shop-money'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import { orderIn, orderKey } from './read'

/**
 * Returns the order with the customer's original payments. A rebooked order is paid for with a gift card that only
 * transfers the money, so that card is replaced by the earlier order's payments. They take the card payment's id, which
 * the entries refer to. Never store the result.
 */
export async function asFirstPaid(connection: Connection, order: Order): Promise<Order> {
  const payments = await Promise.all(
    order.payments.map(payment => paymentsBehind(connection, order, payment)),
  )
  return { ...withEntries(order), payments: payments.flat() }
}

async function paymentsBehind(connection: Connection, order: Order, payment: Payment): Promise<Payment[]> {
  const code = payment.method === 'gift' && payment.reference
  const earlier = code ? await orderOfCard(connection, code) : undefined
  // The customer took a gift card for this order's refund, and then chose another date after all.
  const isOwn =
    earlier?.orderId === order.orderId &&
    order.exchanges?.some(({ lostIn, operationId }) => lostIn && payment.paymentId.startsWith(operationId))
  if (!earlier || !(isOwn || earlier.rebooked?.some(({ orderId }) => orderId === order.orderId)))
    return [payment]
  const isOfCard = (payment: Pick<Payment, 'method' | 'reference'>) =>
    payment.method === 'gift' && payment.reference === code
  const carried = earlier.refunds
    .filter(isOfCard)
    .flatMap(refund => (refund.dueBy ? { ...refund, method: owedBy(refund) } : []))
  const spent = order.payments.filter(isOfCard)
  // A card that has paid for more than the transferred amount has become an ordinary gift card.
  const spentMinor = amountOf(spent) - (isOwn ? 0 : amountOf(order.refunds.filter(isOfCard)))
  if (spentMinor > amountOf(carried)) return [payment]
  const { payments } = isOwn ? order : await asFirstPaid(connection, earlier)
  let skipMinor = amountOf(spent.slice(0, spent.indexOf(payment)))
  let leftMinor = payment.amountMinor
  return carried.flatMap(({ method, stripe, amountMinor: carriedMinor }, n) => {
    const atMostMinor = n === carried.length - 1 ? leftMinor : Math.max(0, carriedMinor - skipMinor)
    const amountMinor = Math.min(leftMinor, atMostMinor)
    skipMinor = Math.max(0, skipMinor - carriedMinor)
    leftMinor -= amountMinor
    const first = payments.find(
      one => one.method === method && one.status === 'captured' && one.stripe?.intentId === stripe?.intentId,
    )
    const made = first ? { ...first, reference: referenceOf(earlier, first) } : payment
    return amountMinor > 0 ? { ...made, paymentId: payment.paymentId, method, amountMinor } : []
  })
}

async function orderOfCard(connection: Connection, code: string): Promise<Order | undefined> {
  const kv = await connection.get(keyspace.gift.key(code))
  const orderId = kv && keyspace.gift.read(kv).orderId
  return orderId ? orderIn(await connection.get(orderKey(orderId))) : undefined
}
