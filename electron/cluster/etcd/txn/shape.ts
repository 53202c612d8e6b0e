import type { Op, Txn } from '../model'

/** Counts a malformed transaction's comparisons and operations at each level, for the log. No keys or values are included. */
export function shapeOf({ compare, success, failure = [] }: Txn): string {
  return `${compare.length} compares, then ${listShape(success)}, else ${listShape(failure)}`
}

function listShape(ops: readonly Op[]): string {
  const counts = new Map<string, number>()
  for (const { op } of ops) counts.set(op, (counts.get(op) ?? 0) + 1)
  const parts = [...counts].filter(([op]) => op !== 'txn').map(([op, count]) => `${count} ${op}`)
  const nested = ops.flatMap(op => (op.op === 'txn' ? `(${shapeOf(op.txn)})` : []))
  return [...parts, ...nested].join(' + ') || 'nothing'
}
