import type { Connection, KeyValue } from './model'
import { get, maxOps, valueAt } from './txn'

/** Yields each key with its value. Keys are read in batches, so that counter sales can run between requests. */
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

/** Omits keys that do not exist. A long list takes several requests, so the values may come from different revisions. */
export async function readKeys(
  connection: Connection,
  keys: Iterable<string>,
): Promise<Map<string, KeyValue>> {
  const found = new Map<string, KeyValue>()
  for await (const [key, kv] of readEach(connection, new Set(keys))) if (kv) found.set(key, kv)
  return found
}
