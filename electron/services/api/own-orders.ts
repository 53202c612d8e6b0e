import { type ApiKey, keyNameOf } from '#shared/api/api-keys'
import { isAction } from '#shared/contract/actions'
import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import { locksIn } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { orderKey, readOrders } from '../orders'

/** The names of the API keys that own this order: the key that created it and the key that paid for it. */
export const shopsOf = ({ seller, steps = [] }: Order): string[] =>
  [seller, ...steps.filter(({ action }) => isAction(action, 'sale')).map(({ by }) => by)].flatMap(
    actor => keyNameOf(actor) ?? [],
  )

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
