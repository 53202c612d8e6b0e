import type { ApiKey } from '#shared/api/api-keys'
import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { locksIn } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { orderKey, readOrders, shopsOf } from '../orders'

export const maySee = (key: ApiKey, shops: readonly string[]): boolean =>
  key.task === 'read-sales' || shops.includes(key.name)

/**
 * Returns the order if this API key is allowed to see it.
 * @param isCustomers determines access to an order that this key did not create
 * @throws Refusal `LOCKED_AFTER_RESTORE` for an order that is missing or out of date
 */
export async function orderFor(
  { connection, replica }: Uses<'connection' | 'replica'>,
  key: ApiKey,
  orderId: string,
  isCustomers = async (_: Order) => false,
): Promise<Order | undefined> {
  const order = (await readOrders(connection, [orderId]))[0]?.order
  if (locksIn(replica.state).has(orderKey(orderId)))
    throw new Refusal('LOCKED_AFTER_RESTORE', { kind: 'order' })
  return order && (maySee(key, shopsOf(order)) || (await isCustomers(order))) ? order : undefined
}
