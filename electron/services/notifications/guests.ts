import { cancellingStep, isDoubleSaleAt } from '#shared/cancelling/called-off'
import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { Connection } from '../../cluster/etcd/model'
import { readEach } from '../../cluster/etcd/read-keys'
import type { User } from '../../data/keyspace'
import { addressFromShop, typedMailsOf } from '../mail'
import { allOrders, orderIdsToRefund, orderIn, orderKey } from '../orders'
import { addresseeAmong, linkedRecords } from './linked'

/** One reader with all their orders: a customer, or an address that was typed. */
export type NotifiedCustomer = { orders: Order[] } & (
  | { username: string; address: string | undefined }
  | { username?: undefined; address: string }
)

/** Whether an order has a place of the event, or had one when it was cancelled. */
export const isGuestAt = (order: Order, { eventId, cancellation }: Event): boolean =>
  keptLines(order).some(line => line.eventId === eventId) ||
  isDoubleSaleAt(order, eventId) ||
  (cancellation !== undefined && order.operations.includes(cancellingStep(cancellation, order.orderId)))

/** Those of these orders that can be read. */
export async function ordersAt(connection: Connection, orderKeys: Iterable<string>): Promise<Order[]> {
  const orders: Order[] = []
  for await (const [, kv] of readEach(connection, orderKeys)) {
    const order = orderIn(kv)
    if (order) orders.push(order)
  }
  return orders
}

/** The orders of an event's guests. A cancellation frees the claims, so then all orders are searched. */
export async function ordersFor(connection: Connection, event: Event): Promise<Order[]> {
  const { eventId, cancellation } = event
  if (!cancellation)
    return ordersAt(connection, [...(await orderIdsToRefund(connection, eventId))].map(orderKey))
  const orders: Order[] = []
  for await (const { order } of allOrders(connection, { where: kv => kv.value.includes(`"${eventId}"`) }))
    if (isGuestAt(order, event)) orders.push(order)
  return orders
}

/**
 * Who hears about these orders: their buyers, and whoever got their documents at a typed address. Each address is one
 * guest, however many orders and records lead to it.
 * @param subscribers are guests too, with or without orders
 */
export async function guestsOf(
  connection: Connection,
  orders: readonly Order[],
  subscribers: Iterable<string> = [],
): Promise<NotifiedCustomer[]> {
  const typed = await typedMailsOf(
    connection,
    orders.map(({ orderId }) => orderId),
  )
  const buyers = orders.flatMap(({ orderId, buyer }) =>
    buyer && !typed.get(orderId)?.isCorrection ? buyer : [],
  )
  const byUsername = new Map<string, NotifiedCustomer>()
  const byAddress = new Map<string, NotifiedCustomer>()
  const people = new Map<string, User>()
  for (const named of new Set([...buyers, ...subscribers])) {
    const records = await linkedRecords(connection, named)
    if (records[0]?.user.state !== 'active') continue
    const { username } = records[0].user
    const guest = byUsername.get(username) ?? {
      username,
      address: addresseeAmong(records)?.email,
      orders: [],
    }
    people.set(named, records[0].user)
    byUsername.set(username, guest).set(named, guest)
    if (guest.address) byAddress.set(guest.address.toLowerCase(), guest)
  }
  const at = (address: string): NotifiedCustomer => {
    const guest = byAddress.get(address.toLowerCase()) ?? { address, orders: [] }
    byAddress.set(address.toLowerCase(), guest)
    return guest
  }
  for (const order of orders) {
    const { address, isCorrection } = typed.get(order.orderId) ?? {}
    const buyer = byUsername.get(order.buyer ?? '')
    const fromShop = addressFromShop(people.get(order.buyer ?? ''), order.seller)
    // It stays out of `byAddress`, so that nobody else's order comes into an unconfirmed account's news.
    if (buyer && fromShop) buyer.address ??= fromShop
    const other = address && address.toLowerCase() !== fromShop?.toLowerCase() ? at(address) : undefined
    for (const guest of new Set(other && isCorrection ? [other] : [buyer, other])) guest?.orders.push(order)
  }
  return [...new Set([...byUsername.values(), ...byAddress.values()])]
}

/** The order's last step that gave it other seats, or other names for them, at this event. */
export function lastReseating({ moves, steps }: Order, eventId: string) {
  const { operationId } = moves?.findLast(move => move.eventId === eventId) ?? {}
  return steps?.find(step => step.operationId === operationId)
}
