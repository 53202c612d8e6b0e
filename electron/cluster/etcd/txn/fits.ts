import type { Txn } from '../model'

/** etcd's `--max-txn-ops`, which limits the length of each list in a transaction: compare, success and failure. */
export const maxOps = 128

/**
 * Whether etcd accepts a transaction of this size (v3rpc/key.go checkTxnRequest). A nested transaction's limit is
 * reduced by the longest list of each enclosing transaction.
 */
export function fits({ compare, success, failure = [] }: Txn, room = maxOps): boolean {
  const left = room - Math.max(compare.length, success.length, failure.length)
  return left >= 0 && [...success, ...failure].every(op => op.op !== 'txn' || fits(op.txn, left))
}
