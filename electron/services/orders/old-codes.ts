import { oldCodesIn } from '#shared/orders/elsewhere'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace, oldCodePrefix, prefixEnd } from '../../data/keyspace'

const ordersAtMost = 100

/** The ids of the imported orders that have this number or barcode, ignoring case. */
export async function ordersWithOldCode(connection: Connection, text: string): Promise<string[]> {
  const prefixes = [...new Set(oldCodesIn(text).map(oldCodePrefix))]
  const found = await Promise.all(
    prefixes.map(key => connection.range(key, prefixEnd(key), { limit: ordersAtMost })),
  )
  return found.flatMap(({ kvs }) => kvs.flatMap(({ key }) => keyspace.oldCode.parts(key)?.[1] ?? []))
}
