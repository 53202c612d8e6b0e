import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { message } from '../base/message'
import { typedPath } from '../base/paths'
import { runBy } from '../cluster/run-by'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { shiftMark } from '../drawers/shift-mark'
import { instant } from '../events/event'
import { backupFolder, backupProblem, restoredCluster, verifiedBackup } from './backups'
import { review } from './lost-order'
import { lostSale, missingSales } from './lost-sale'
import { conflict, recoveryOutcome } from './recovery'
import { removableDrive, stick } from './stick'

/** The result of restoring a backup into a separate cluster and auditing it there. */
const found = z.looseObject({
  at: instant,
  revision: z.number(),
  keys: z.number(),
  orders: z.number(),
  /** The number of rule violations; 0 in a reliable backup. */
  violations: z.number(),
})

export const backup = z.looseObject({
  /** The backup's file name. */
  name: z.string(),
  takenAt: instant,
  /** The till that took the backup. */
  terminalId: id,
  /** The venue that the backup belongs to. */
  ownerId: id,
  bytes: z.number(),
  /** Absent until the backup has been checked. */
  found: found.optional(),
})
export type Backup = z.infer<typeof backup>

/** The running task; a backup has only the first two steps. `share` is the step's progress from 0 to 1, if known. */
const backupTask = z.looseObject({
  kind: z.enum(['backup', 'restore']),
  step: z.enum(['saving', 'checking', 'preparing', 'replacing']),
  share: z.number().optional(),
})
export type BackupTask = z.infer<typeof backupTask>

const backupsState = z.looseObject({
  folder: backupFolder,
  /** Whether the folder chosen by an admin is on the same disk as the till's data. Absent if unknown. */
  isOnOwnDisk: z.boolean().optional(),
  /** The venue that this cluster belongs to; absent before its first backup. */
  ownerId: id.optional(),
  /** The time of the next automatic backup, if this till takes them. */
  nextAt: instant.optional(),
  /** This till's etcd user is not allowed to take backups. */
  isForbidden: z.boolean().optional(),
  /** Newest first. */
  backups: z.array(backup),
  task: backupTask.optional(),
  /** Why the last attempt failed. An automatic backup is retried. */
  problem: z.looseObject({ reason: backupProblem, detail: message, at: instant }).optional(),
  /** The cluster's last verified backup, whichever till took it. */
  lastVerified: verifiedBackup.optional(),
  stick: stick.optional(),
  /** A till restores only the cluster that it runs itself. */
  runBy,
  restored: restoredCluster.optional(),
  /** Sales and changes that tills made but the cluster has lost. */
  lostSales: z.array(lostSale),
  /** Absent until the till has first compared the lost sales with the cluster. */
  review: review.optional(),
  conflicts: z.array(conflict),
  recovered: recoveryOutcome.optional(),
})
export type BackupsState = z.infer<typeof backupsState>

const named = z.strictObject({ name: z.string().max(200) })
const decidesOnTill = writes('admin')
  .input(z.strictObject({ operationId: id, terminalId: id }))
  .output(z.looseObject({}))
  .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE'))

/** Backing up and restoring the whole cluster. */
export const backupsContract = {
  /** Streams the current state of the backups and every change to it. */
  state: reads('admin').output(eventIterator(backupsState)),
  /** Returns once the backup has begun; `state` reports its progress. */
  backUp: writes('admin').output(z.looseObject({})),
  /** Takes a backup, and writes an encrypted copy to another drive. Returns when the drive can be unplugged. */
  toStick: writes('admin')
    .input(z.strictObject({ folder: typedPath }))
    .output(z.looseObject({}))
    .errors(refusing('RESCUE_FAILED', 'BAD_PATH')),
  /** The removable drives of this till's computer. */
  drives: reads('admin').output(z.looseObject({ drives: z.array(removableDrive).or(z.literal('unknown')) })),
  /** `null` selects the default folder. */
  setFolder: writes('admin')
    .input(z.strictObject({ operationId: id, folder: typedPath.nullable() }))
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE', 'FOLDER_UNWRITABLE', 'BAD_PATH')),
  /** The restore command to run on each node's machine, when the cluster is not run by a till. */
  commands: reads('admin')
    .input(named)
    .output(z.array(z.looseObject({ node: z.string(), command: z.string() })))
    .errors(refusing('NOT_FOUND', 'NOT_OWN_CLUSTER')),
  /** Streams the missing sales and the tills that may have more of them. */
  missing: reads('cashier').output(eventIterator(missingSales)),
  /** Stops waiting for a till that will not come back to compare its sales. */
  giveUpTill: decidesOnTill,
  /** Confirms that the sales of a till that will not come back have been re-entered from its printed documents. */
  confirmReentry: decidesOnTill,
  /** Gives up everything that is missing from this record's order, releases its places and lifts its locks. */
  settleLost: writes('admin')
    .input(z.strictObject({ operationId: id, terminalId: id, lostId: id }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
  /** Marks an unrecoverable change as resolved, and lifts its locks. */
  settleConflict: writes('admin')
    .input(z.strictObject({ operationId: id, changeId: id }))
    .output(z.looseObject({})),
  /** Resolves all of a shift's conflicts, oldest first. Recovers those that can be recovered, and discards the rest. */
  settleShift: writes('admin')
    .input(z.strictObject({ operationId: id, shift: shiftMark }))
    .output(z.looseObject({})),
  /** Recovers everything that is missing from this record's order, including its numbers, places, gift cards and vouchers. */
  bringBack: writes('admin')
    .input(z.strictObject({ operationId: id, terminalId: id, lostId: id }))
    .output(z.looseObject({}))
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'NOT_BROUGHT_BACK')),
}
