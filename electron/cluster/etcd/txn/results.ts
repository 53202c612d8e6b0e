import type { KeyValue, OpResult } from '../model'

/** The results in the original order of the operations, before `packed` nested them. */
export function flattened(results: readonly OpResult[]): OpResult[] {
  return results.flatMap(result => (result.op === 'txn' ? flattened(result.results) : [result]))
}

/**
 * The value returned by the `get` operation at `index`, or undefined if the key does not exist.
 * @throws if the operation at that index is not a `get`.
 */
export const valueAt = (results: readonly OpResult[], index: number): KeyValue | undefined =>
  rangeAt(results, index).kvs[0]

/** The result of the `getPrefix` (or `get`) at this index. `count` includes keys beyond the limit. */
export function rangeAt(results: readonly OpResult[], index: number): { kvs: KeyValue[]; count: number } {
  const result = results[index]
  if (result?.op !== 'get') throw new Error(`Operation ${index} of the transaction is not a read`)
  return result
}
