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

/** One recipient with all their orders. A recipient is either a customer record or a manually entered address. */
export type NotifiedCustomer = { orders: Order[] } & (
  | { username: string; address: string | undefined }
  | { username?: undefined; address: string }
)

/** Whether an order has a place at the event, or had one when the event was cancelled. */
export const isGuestAt = (order: Order, { eventId, cancellation }: Event): boolean =>
  keptLines(order).some(line => line.eventId === eventId) ||
  isDoubleSaleAt(order, eventId) ||
  (cancellation !== undefined && order.operations.includes(cancellingStep(cancellation, order.orderId)))

/** Reads these orders, skipping unreadable ones. */
export async function ordersAt(connection: Connection, orderKeys: Iterable<string>): Promise<Order[]> {
  const orders: Order[] = []
  for await (const [, kv] of readEach(connection, orderKeys)) {
    const order = orderIn(kv)
    if (order) orders.push(order)
  }
  return orders
}

/** The orders of an event's customers. A cancellation releases the claims, so in that case all orders are searched. */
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
 * The recipients for these orders: their buyers, and any manually entered addresses that received their documents. Each
 * address counts as one recipient, however many orders and records use it.
 * @param subscribers additional recipients, with or without orders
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
    // Not added to `byAddress`, so that an unconfirmed account is never notified about someone else's order.
    if (buyer && fromShop) buyer.address ??= fromShop
    const other = address && address.toLowerCase() !== fromShop?.toLowerCase() ? at(address) : undefined
    for (const guest of new Set(other && isCorrection ? [other] : [buyer, other])) guest?.orders.push(order)
  }
  return [...new Set([...byUsername.values(), ...byAddress.values()])]
}

/** The order's last step that changed or relabelled its seats at this event. */
export function lastReseating({ moves, steps }: Order, eventId: string) {
  const { operationId } = moves?.findLast(move => move.eventId === eventId) ?? {}
  return steps?.find(step => step.operationId === operationId)
}
