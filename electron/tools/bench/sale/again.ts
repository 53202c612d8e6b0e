import { newId } from '#shared/base/ids'
import type { Txn } from '../../../cluster/etcd/model'

/** How many copies of an order's transactions can be made. Each copy changes the unused first digit of the slot numbers. */
export const timesAgain = 9

const anyId = /\b[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}\b/g
const claimedSlot = /(claim:[^":]+:[^":]+:)0(?=\d{5})/g

/**
 * Copies an order's transactions with new ids and slots: the same operations and bytes, on fresh keys.
 * @param time from 1 to `timesAgain`: each copy claims its own slots
 */
export function again(txns: readonly Txn[], time: number): Txn[] {
  const ids = new Map<string, string>()
  const renewed = (id: string) => {
    const fresh = ids.get(id) ?? newId()
    ids.set(id, fresh)
    return fresh
  }
  // Replaces the ids and slots in both keys and values.
  return JSON.parse(JSON.stringify(txns).replace(anyId, renewed).replace(claimedSlot, `$1${time}`)) as Txn[]
}
