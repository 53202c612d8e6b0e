import { z } from 'zod'
import { id } from '../base/ids'
import { typedPath } from '../base/paths'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { backupFolder } from './backups'
import { backupFile, restorePreview, restoreProgress } from './restoring'

const done = z.looseObject({})
export const chosen = z.strictObject({ folder: backupFolder, name: z.string().max(255) })

/** The data on a local node's disk. `older` is an earlier copy of the node's own data, and `another` is another node's data. */
const nodeCopy = z.looseObject({
  name: z.string(),
  data: z.enum(['whole', 'none', 'older', 'another']),
  /** The time of the node's last write; absent if it has no data. */
  writtenAt: instant.optional(),
  /** How many of this till's latest sales the node never received; absent if unknown. */
  lacks: z.number().optional(),
})
export type NodeCopy = z.infer<typeof nodeCopy>

/**
 * Recovery for a till whose own nodes do not start. Nobody can sign in then, so anyone at the till is allowed to make
 * these calls. The restore calls are also available in a venue that has no staff, and to an admin of a running venue.
 * Nothing is ever deleted: the old data is moved aside.
 */
export const rescueContract = {
  /** The data of each node, the most up to date first. */
  nodes: reads('anyone')
    .output(z.looseObject({ nodes: z.array(nodeCopy) }))
    .errors(refusing('RESCUE_FAILED')),
  /** The backups in a folder, or the single file if `folder` is a file path. Defaults to this till's backup folder. */
  backups: reads('anyone')
    .input(z.strictObject({ folder: typedPath.optional() }))
    .output(z.looseObject({ folder: backupFolder, backups: z.array(backupFile) }))
    .errors(refusing('RESCUE_FAILED', 'BAD_PATH', 'NOT_OWN_CLUSTER')),
  /** Tries to start again. */
  startAgain: writes('anyone').output(done),
  /** Moves all the venue's data aside, except its backups, and starts with an empty cluster. */
  beginAnew: writes('anyone').output(done).errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY')),
  /** Rebuilds all nodes from the most up-to-date intact node, and starts again. */
  rebuild: writes('anyone').output(done).errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY')),
  /** Copies a backup from a USB drive into this till's backup folder, where it can be restored. */
  decrypt: writes('anyone')
    .input(chosen.extend({ key: z.string().max(100) }))
    .output(chosen.loose())
    .errors(refusing('RESCUE_FAILED', 'NOT_OWN_CLUSTER')),
  /** Does a dry run of a restore. Reports what is missing from the backup and how much of it can be recovered. */
  preview: reads('anyone')
    .input(chosen)
    .output(restorePreview)
    .errors(refusing('RESCUE_FAILED', 'NOT_FOUND', 'NOT_OWN_CLUSTER')),
  /**
   * Rebuilds all nodes from a backup. Returns as soon as the rebuild has begun. The restore fails if it would start a
   * second cluster beside the running venue, unless `evenIfRunning` is set.
   */
  restore: writes('anyone')
    .input(chosen.extend({ restoreId: id.optional(), evenIfRunning: z.boolean().optional() }))
    .output(done)
    .errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY', 'NOT_FOUND', 'NOT_OWN_CLUSTER')),
  /** A restore may end the session of the page that started it, so this call takes the restore's id, which only that page knows. */
  progress: reads('anyone')
    .input(z.strictObject({ restoreId: id }))
    .output(restoreProgress)
    .errors(refusing('NOT_FOUND')),
}
