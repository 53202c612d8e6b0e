import type { Op } from '../model'

/** The puts and deletes of single keys that a list may carry out, in whichever branch. */
export const writesIn = (ops: readonly Op[]): Extract<Op, { op: 'put' | 'delete' }>[] =>
  ops.flatMap(op => {
    if (op.op === 'txn') return writesIn([...op.txn.success, ...(op.txn.failure ?? [])])
    return op.op === 'put' || op.op === 'delete' ? op : []
  })
