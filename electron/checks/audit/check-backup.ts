import type { Credentials } from '../../cluster/etcd/access/model'
import { withRestored } from '../../cluster/etcd/backup/try-out'
import { saveWithoutPast } from '../../cluster/etcd/backup/without-past'
import type { EtcdBinary } from '../../cluster/etcd/local'
import type { Connection } from '../../cluster/etcd/model'
import { keyspace } from '../../data/keyspace'
import type { Log } from '../../platform/logging/log'
import { type AuditPace, type AuditResult, auditKeyspace } from './audit-keyspace'
import { readVenueInBackup, type VenueInBackup } from './venue-marks'

/** The details needed to verify a backup. */
export interface BackupToCheck {
  path: string
  binary: EtcdBinary
  namespace: string
  /** The credentials of `root`, if the cluster has users. */
  credentials: Credentials | undefined
  /** Whether the backup has just been taken. A new backup is rewritten to remove the data that the venue has erased. */
  isNew?: boolean
}

type BackupAuditResult = AuditResult & { house: VenueInBackup }

/**
 * Restores a backup into a temporary cluster and audits it. The result's `revision` is the backup's revision.
 * @throws BackupFailure, LocalClusterFailure
 */
export async function checkBackup(
  { path, isNew, ...how }: BackupToCheck,
  log: Log,
  pace: AuditPace = {},
): Promise<BackupAuditResult> {
  const check = async (copy: Connection): Promise<BackupAuditResult> => ({
    ...(await auditKeyspace(copy, pace)),
    leftOpen: undefined,
    house: await readVenueInBackup(copy),
  })
  const options = { ...how, log }
  const first = await withRestored<BackupAuditResult | number>(path, options, async copy =>
    isNew && (await copy.get(keyspace.config.erased.key())) ? saveWithoutPast(copy, path) : check(copy),
  )
  if (typeof first !== 'number') return first
  return { ...(await withRestored(path, options, check)), revision: first }
}
