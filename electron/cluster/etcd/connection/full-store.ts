import { type ClusterCare, ClusterFailure, isFull, type Op, type Txn } from '../model'

const isPut = (op: Op): boolean => op.op === 'put' || (op.op === 'txn' && stores(op.txn))
/** A full cluster still deletes. */
const stores = ({ success, failure = [] }: Txn): boolean => success.some(isPut) || failure.some(isPut)

export const asRefused = (full: ClusterFailure) =>
  new ClusterFailure('refused', full.message, 'no-space', { cause: full })

/**
 * etcd's "no space" leaves open whether it applied the write. So after the first such answer, writes are not sent while
 * the alarm stands: their callers learn for certain that nothing was stored.
 */
export function fullStoreGate(care: Pick<ClusterCare, 'alarms'>) {
  let saidFull: ClusterFailure | undefined

  async function refuseIfFull(said: ClusterFailure): Promise<void> {
    const alarms = await care.alarms().catch(() => [])
    if (alarms.some(({ alarm }) => alarm === 'NOSPACE')) throw asRefused(said)
    saidFull = undefined
  }

  return {
    /** Undefined if the transaction can be sent at once. Otherwise rejects, or resolves when it can. */
    before: (txn: Txn) => (saidFull && stores(txn) ? refuseIfFull(saidFull) : undefined),
    failed(error: unknown): void {
      if (isFull(error)) saidFull = error
    },
  }
}
