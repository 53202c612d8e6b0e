import { v7 } from 'uuid'
import { limits } from '../../../cluster/etcd/connection/limits'
import type { Connection, Txn } from '../../../cluster/etcd/model'
import { put, remove, unchanged } from '../../../cluster/etcd/txn'
import { keyspace, type RestoreEpoch, restoreEpochKey } from '../../../data/keyspace'
import { comesBack } from '../changes/change'
import type { WitnessedRevision } from '../changes/witness'

/** The current state of the restore epoch's key in the cluster. */
export interface EpochReading {
  era: RestoreEpoch | undefined
  modRevision: number
  clusterId: string
  revision: number
  /** The cluster was restored or has lost data, and no new restore epoch has been started yet. */
  wentBack: boolean
}

export async function readRestoreEpoch(
  connection: Connection,
  seen?: WitnessedRevision,
): Promise<EpochReading> {
  const deadlineMs = limits.deadlineMs.read
  const {
    kvs: [kv],
    clusterId,
    revision,
  } = await connection.range(restoreEpochKey, `${restoreEpochKey}\0`, { deadlineMs })
  const decoded = kv && keyspace.era.decode(kv.value)
  const restoreEpoch = decoded?.ok ? decoded.value : undefined
  async function lacks({ eraId, record, ...last }: WitnessedRevision): Promise<boolean> {
    if (eraId !== restoreEpoch?.eraId) return (restoreEpoch?.eraId ?? '') in last.past
    if (revision < last.revision) return true
    return record !== undefined && (await connection.get(record.key))?.value !== record.value
  }
  const wentBack =
    restoreEpoch !== undefined && (restoreEpoch.clusterId !== clusterId || (!!seen && (await lacks(seen))))
  return { era: restoreEpoch, modRevision: kv?.modRevision ?? 0, clusterId, revision, wentBack }
}

/** Writes or deletes the restore epoch's key with compare-and-swap. The caller then rereads the key, whatever the result. */
export async function writeRestoreEpoch(
  connection: Connection,
  { modRevision }: EpochReading,
  restoreEpoch: RestoreEpoch | undefined,
  more: Txn = { compare: [], success: [] },
): Promise<void> {
  await connection.txn({
    compare: [unchanged(restoreEpochKey, modRevision), ...more.compare],
    success: [
      restoreEpoch ? put(restoreEpochKey, keyspace.era.encode(restoreEpoch)) : remove(restoreEpochKey),
      ...more.success,
    ],
  })
}

export function firstRestoreEpoch({ clusterId, revision }: EpochReading): RestoreEpoch {
  const eraId = v7()
  return { eraId, houseId: eraId, clusterId, from: revision, past: {}, handedIn: [] }
}

/** A restore skips more revisions than this. A venue never writes this many during a gap in a running till's watch. */
const unwatchedAtMost = 100_000

/**
 * The restore epoch that follows `before` in a cluster that was rolled back. The epoch starts with a recovery round.
 * @param watched the last revision seen by a till that was running during the restore. It distinguishes the backup's keys
 * from keys that a delayed message wrote to the restored cluster.
 */
export async function nextRestoreEpoch(
  connection: Connection,
  before: RestoreEpoch,
  { clusterId, revision }: EpochReading,
  watched = Number.POSITIVE_INFINITY,
): Promise<RestoreEpoch> {
  let last = before.from
  for await (const { kvs } of connection.pages('', { keysOnly: true }))
    for (const { key, modRevision, leaseId } of kvs) {
      if (modRevision <= last || modRevision > watched + unwatchedAtMost || leaseId !== undefined) continue
      // A till enrols before it checks the restore epoch.
      if (comesBack(key) !== 'newest') last = modRevision
    }
  // A slow clock must not make the new restore epoch sort before the old one.
  const beganMs = Number.parseInt(before.eraId.replace('-', '').slice(0, 12), 16)
  return {
    eraId: v7({ msecs: Math.max(Date.now(), beganMs + 1) }),
    houseId: before.houseId,
    clusterId,
    from: revision,
    past: { ...before.past, [before.eraId]: last },
    handedIn: [],
    round: { expected: [] },
  }
}

/** Whether a till must still compare its journal with this restore epoch. */
export const owesJournal = ({ past, handedIn }: RestoreEpoch, terminalId: string): boolean =>
  Object.keys(past).length > 0 && !handedIn.includes(terminalId)
