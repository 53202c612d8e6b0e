import type { Op } from '../model'

/** The single-key puts and deletes that a list may perform, in any branch. */
export const writesIn = (ops: readonly Op[]): Extract<Op, { op: 'put' | 'delete' }>[] =>
  ops.flatMap(op => {
    if (op.op === 'txn') return writesIn([...op.txn.success, ...(op.txn.failure ?? [])])
    return op.op === 'put' || op.op === 'delete' ? op : []
  })
