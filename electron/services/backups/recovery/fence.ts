import { ClusterFailure, type Connection } from '../../../cluster/etcd/model'
import { fits, unchanged } from '../../../cluster/etcd/txn'
import { restoreEpochKey } from '../../../data/keyspace'
import type { EpochReading } from './restore-epoch'

export class RestoreEpochChanged extends ClusterFailure {
  constructor() {
    super('unavailable', 'The restore epoch has changed', 'recovering')
  }
}

/**
 * Wraps a connection so that its transactions throw `RestoreEpochChanged` once the restore epoch's key has changed. If a
 * second restore interrupts a replay, this stops the replay from checking changes against the new cluster or writing to
 * it.
 */
export function fenced(connection: Connection, { modRevision }: EpochReading): Connection {
  async function requireRestoreEpoch(): Promise<void> {
    if ((await connection.get(restoreEpochKey))?.modRevision !== modRevision) throw new RestoreEpochChanged()
  }
  const txn: Connection['txn'] = async (wanted, options) => {
    const longer = { ...wanted, compare: [...wanted.compare, unchanged(restoreEpochKey, modRevision)] }
    const hasRoom = fits(longer)
    if (!hasRoom) await requireRestoreEpoch()
    const result = await connection.txn(hasRoom ? longer : wanted, options)
    if (!result.succeeded) await requireRestoreEpoch()
    return result
  }
  return Object.create(connection, { txn: { value: txn } })
}
