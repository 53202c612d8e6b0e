import type { Connection, KeyValue } from './model'
import { get, maxOps } from './txn'

/** Those of the keys that exist. Many keys are read in several requests, and so not at one revision. */
export async function readKeys(
  connection: Connection,
  keys: Iterable<string>,
): Promise<Map<string, KeyValue>> {
  const found = new Map<string, KeyValue>()
  const left = [...new Set(keys)]
  while (left.length > 0) {
    const { results } = await connection.txn({ compare: [], success: left.splice(0, maxOps).map(get) })
    for (const kv of results.flatMap(result => (result.op === 'get' ? result.kvs : []))) found.set(kv.key, kv)
  }
  return found
}
