import { type ClusterCare, ClusterFailure, isFull, type Op, type Txn } from '../model'

const isPut = (op: Op): boolean => op.op === 'put' || (op.op === 'txn' && stores(op.txn))
/** A full cluster still accepts deletes. */
const stores = ({ success, failure = [] }: Txn): boolean => success.some(isPut) || failure.some(isPut)

export const asRefused = (full: ClusterFailure) =>
  new ClusterFailure('refused', full.message, 'no-space', { cause: full })

/**
 * etcd's "no space" error does not reveal whether the write was applied. After the first such error, writes are therefore
 * rejected locally for as long as the alarm is active. Callers can then be certain that nothing was stored.
 */
export function fullStoreGate(care: Pick<ClusterCare, 'alarms'>) {
  let saidFull: ClusterFailure | undefined

  async function refuseIfFull(said: ClusterFailure): Promise<void> {
    const alarms = await care.alarms().catch(() => [])
    if (alarms.some(({ alarm }) => alarm === 'NOSPACE')) throw asRefused(said)
    saidFull = undefined
  }

  return {
    /** Returns undefined if the transaction can be sent now. Otherwise, returns a promise that rejects if the store is full. */
    before: (txn: Txn) => (saidFull && stores(txn) ? refuseIfFull(saidFull) : undefined),
    failed(error: unknown): void {
      if (isFull(error)) saidFull = error
    },
  }
}
