import type { Connection, KeyValue } from '../../cluster/model'
import { get, maxOps, valueAt } from '../../cluster/txn'

/** Yields each key with what it holds. A request reads many keys, and the counter gets its turn between two. */
export async function* readEach(
  connection: Connection,
  keys: Iterable<string>,
): AsyncGenerator<[key: string, kv: KeyValue | undefined]> {
  const left = [...keys]
  while (left.length > 0) {
    const some = left.splice(0, maxOps)
    const { results } = await connection.txn({ compare: [], success: some.map(get) })
    for (const [index, key] of some.entries()) yield [key, valueAt(results, index)]
  }
}
