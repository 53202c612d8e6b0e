import { keyspace, prefixEnd } from '../../electron/data/keyspace/index'
import { connectTo } from './cluster'
import type { TillDriver } from './till'

/** Watches all subsequent changes to orders, places and drawers. */
export async function watchBooks(till: TillDriver) {
  const keys = connectTo(till.endpoints)
  const { revision } = await keys.range('a', 'b')
  const prefixes = [keyspace.order, keyspace.claim, keyspace.drawer].map(kind => kind.prefix())
  const compare = prefixes.map(
    key => ({ key, rangeEnd: prefixEnd(key), target: 'mod', is: '<', revision: revision + 1 }) as const,
  )
  return {
    areUnchanged: async () => (await keys.txn({ compare, success: [] })).succeeded,
    [Symbol.dispose]: () => keys.close(),
  }
}
