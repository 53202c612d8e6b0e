import type { Op } from '../../../cluster/etcd/model'
import type { Hunting } from './hunting'
import type { Mutant } from './mutant'

/** Each till receives the other tills' waiting-list entries with a delay. */
const hunting: Hunting = {
  faults: ['answers delayed'],
  operations: ['join the waiting list', 'pass an offer on', 'walk in on a full night'],
  thinkMs: 50,
  orders: 0,
  leastMs: 15_000,
}

const writes = (kind: string) => (op: Op) => op.op === 'put' && op.key.startsWith(`${kind}:`)

export const waitingMutants: Record<string, Mutant> = {
  'wish-without-types': {
    breaks: 'a wish is entered without rewriting the ticket types that holds compare',
    hunting,
    wrap: connection => ({
      ...connection,
      txn(txn, options) {
        if (!txn.success.some(writes('wish'))) return connection.txn(txn, options)
        return connection.txn({ ...txn, success: txn.success.filter(op => !writes('ticket')(op)) }, options)
      },
    }),
  },
}
