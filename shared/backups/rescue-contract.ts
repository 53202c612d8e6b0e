import { z } from 'zod'
import { id } from '../base/ids'
import { typedPath } from '../base/paths'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { backupFolder } from './backups'
import { backupFile, restorePreview, restoreProgress } from './restoring'

const done = z.looseObject({})
const chosen = z.strictObject({ folder: backupFolder, name: z.string().max(255) })

/** The data on a local node's disk. `older`: an earlier copy of its own data; `another`: another node's data. */
const nodeCopy = z.looseObject({
  name: z.string(),
  data: z.enum(['whole', 'none', 'older', 'another']),
  /** When the node last wrote; absent if it has no data. */
  writtenAt: instant.optional(),
  /** How many of this till's latest sales the node never received; absent if unknown. */
  lacks: z.number().optional(),
})
export type NodeCopy = z.infer<typeof nodeCopy>

/**
 * Recovery for a till whose own nodes do not start. Nobody can sign in then, so anyone at the till may call these, but
 * only then. The calls of a restore also serve a venue without staff, and an admin of a running venue. Nothing is ever
 * deleted: the old data is put aside.
 */
export const rescueContract = {
  /** The data of each node, the most up to date first. */
  nodes: reads('anyone')
    .output(z.looseObject({ nodes: z.array(nodeCopy) }))
    .errors(refusing('RESCUE_FAILED')),
  /** The backups in a folder, or the one file that `folder` names; by default, those in this till's backup folder. */
  backups: reads('anyone')
    .input(z.strictObject({ folder: typedPath.optional() }))
    .output(z.looseObject({ folder: backupFolder, backups: z.array(backupFile) }))
    .errors(refusing('RESCUE_FAILED', 'BAD_PATH', 'NOT_OWN_CLUSTER')),
  /** Tries to start again. */
  startAgain: writes('anyone').output(done),
  /** Puts all the venue's data aside, except its backups, and starts with an empty cluster. */
  beginAnew: writes('anyone').output(done).errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY')),
  /** Rebuilds all nodes from the most up-to-date whole node, and starts again. */
  rebuild: writes('anyone').output(done).errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY')),
  /** Copies a stick's backup into this till's own backup folder, where it can be restored. */
  decrypt: writes('anyone')
    .input(chosen.extend({ key: z.string().max(100) }))
    .output(chosen.loose())
    .errors(refusing('RESCUE_FAILED', 'NOT_OWN_CLUSTER')),
  /** Tries a backup out, and says what it lacks and how much of that will come back. It changes nothing. */
  preview: reads('anyone')
    .input(chosen)
    .output(restorePreview)
    .errors(refusing('RESCUE_FAILED', 'NOT_FOUND', 'NOT_OWN_CLUSTER')),
  /** Rebuilds all nodes from a backup. Returns once that has begun. */
  restore: writes('anyone')
    .input(chosen.extend({ restoreId: id.optional() }))
    .output(done)
    .errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY', 'NOT_FOUND', 'NOT_OWN_CLUSTER')),
  /** Only for the page that began the restore, which knows its id: a restore may end that page's session. */
  progress: reads('anyone')
    .input(z.strictObject({ restoreId: id }))
    .output(restoreProgress)
    .errors(refusing('NOT_FOUND')),
}
