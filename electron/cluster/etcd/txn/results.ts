import type { KeyValue, OpResult } from '../model'

/** The results in the order of the operations as they were before `packed` nested them. */
export function flattened(results: readonly OpResult[]): OpResult[] {
  return results.flatMap(result => (result.op === 'txn' ? flattened(result.results) : [result]))
}

/**
 * The value found by the `get` at `index` of the list that ran; undefined if the key does not exist.
 * @throws when there is no `get` at that place.
 */
export const valueAt = (results: readonly OpResult[], index: number): KeyValue | undefined =>
  rangeAt(results, index).kvs[0]

/** What the `getPrefix` (or `get`) at this place found. `count` also counts what its limit left out. */
export function rangeAt(results: readonly OpResult[], index: number): { kvs: KeyValue[]; count: number } {
  const result = results[index]
  if (result?.op !== 'get') throw new Error(`Operation ${index} of the transaction is not a read`)
  return result
}
