import { z } from 'zod'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { backupFolder } from './backups'
import { backup } from './contract'

const done = z.looseObject({})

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
 * only then. Nothing is ever deleted: the old data is put aside.
 */
export const rescueContract = {
  /** The data of each node, the most up to date first. */
  nodes: reads('anyone')
    .output(z.looseObject({ nodes: z.array(nodeCopy) }))
    .errors(refusing('RESCUE_FAILED')),
  /** The backups in a folder; by default, in this till's backup folder. */
  backups: reads('anyone')
    .input(z.strictObject({ folder: backupFolder.optional() }))
    .output(
      z.looseObject({
        folder: backupFolder,
        /** `later`: how many sales this till has made since the backup. */
        backups: z.array(backup.extend({ later: z.number() })),
      }),
    )
    .errors(refusing('RESCUE_FAILED')),
  /** Tries to start again. */
  startAgain: writes('anyone').output(done),
  /** Puts all the house's data aside, except its backups, and starts with an empty cluster. */
  beginAnew: writes('anyone').output(done).errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY')),
  /** Rebuilds all nodes from the most up-to-date whole node, and starts again. */
  rebuild: writes('anyone').output(done).errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY')),
  /** Rebuilds all nodes from a backup, and starts again. */
  restore: writes('anyone')
    .input(z.strictObject({ folder: backupFolder, name: z.string().max(200) }))
    .output(done)
    .errors(refusing('RESCUE_FAILED', 'CLUSTER_BUSY', 'NOT_FOUND')),
}
