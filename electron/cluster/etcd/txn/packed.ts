import type { Op, Txn } from '../model'
import { nested } from './constructors'
import { maxOps } from './fits'

/**
 * Nests lists that exceed etcd's limit. The results are then nested too, so read them with `flattened`.
 * @throws if the transaction has more than 128 comparisons, or more operations than fit in two levels (4,096 if there are
 * few comparisons). Comparisons cannot be nested, because a failed nested comparison could not undo its sibling
 * operations. Use a range comparison instead.
 */
export function packed(txn: Txn): Txn {
  const { compare, success, failure = [] } = txn
  if (compare.length > maxOps) throw new Error(`A transaction cannot carry ${compare.length} compares`)
  if (Math.max(success.length, failure.length) <= maxOps) return txn
  for (let longest = Math.max(1, compare.length); longest < maxOps; longest++) {
    const room = maxOps - longest
    const lists = { success: nestIn(success, longest, room), failure: nestIn(failure, longest, room) }
    if (lists.success && lists.failure) return { compare, success: lists.success, failure: lists.failure }
  }
  throw new Error(`A transaction cannot carry ${success.length} and ${failure.length} operations`)
}

/**
 * @returns the list, split into at most `longest` nested parts with at most `room` operations each, or undefined if it
 * does not fit
 */
function nestIn(ops: readonly Op[], longest: number, room: number): readonly Op[] | undefined {
  if (ops.length <= longest) return ops
  const parts = Math.ceil(ops.length / room)
  if (parts > longest) return undefined
  return Array.from({ length: parts }, (_, part) =>
    nested({ compare: [], success: ops.slice(part * room, (part + 1) * room) }),
  )
}
