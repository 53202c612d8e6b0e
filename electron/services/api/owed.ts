import type { ApiKey } from '#shared/api/api-keys'
import type { Unfinished } from '#shared/api/keys-contract'
import { dueFromShops } from '#shared/orders/shop-money'
import { sum } from '#shared/orders/worth'
import type { Connection } from '../../cluster/etcd/model'
import { allOrders } from '../orders'

/** The refunds that a key's shop has yet to pay. They are not indexed, so all orders are scanned. */
export async function owedBy(connection: Connection, { name }: ApiKey): Promise<Unfinished['owed']> {
  const amounts = new Map<string, number[]>()
  for await (const { order } of allOrders(connection, { where: kv => kv.value.includes('"due"') }))
    for (const { shop, refund } of dueFromShops(order))
      if (shop === name)
        amounts.set(order.currency, [...(amounts.get(order.currency) ?? []), refund.amountMinor])
  return [...amounts].map(([currency, all]) => ({ currency, refunds: all.length, amountMinor: sum(all) }))
}
