import { keyspace } from '../../electron/data/keyspace/index'
import { connectTo } from './cluster'
import type { TillDriver } from './till'

export async function storedOrder(till: TillDriver, number: string) {
  const keys = connectTo(till.endpoints)
  for await (const { kvs } of keys.pages(keyspace.order.prefix()))
    for (const kv of kvs.filter(({ value }) => value.includes(`"${number}"`))) {
      const order = keyspace.order.read(kv)
      keys.close()
      return order
    }
  throw new Error(`no order ${number}`)
}
