import { z } from 'zod'
import { id } from '../base/ids'
import { wholePath } from '../base/paths'
import { instant } from '../events/event'

/** With daily backups, the newest is never this old. */
export const oldBackupMs = 26 * 3_600_000

/**
 * Why there is no backup, or no usable one:
 * - `missing`, `denied`, `full`: its folder is missing, not writable, or full;
 * - `silent`: its disk or network does not answer;
 * - `damaged`: the file has changed since it was written; `no-backup`: the file is not a backup;
 * - `no-tool`: etcd's restore tool is not on this computer;
 * - `undone`: the restored cluster did not start, or not in time, and the previous cluster is back;
 * - `stopped`: the previous cluster does not start either;
 * - `store-full`: the cluster has no room for the venue's id; `no-answer`: its nodes fell silent;
 * - `failed`: anything else; the message has the details.
 */
export const backupProblem = z.enum([
  'missing',
  'silent',
  'denied',
  'not-root',
  'full',
  'damaged',
  'no-backup',
  'no-tool',
  'undone',
  'stopped',
  'store-full',
  'no-answer',
  'failed',
])
export type BackupProblem = z.infer<typeof backupProblem>

/** Several venues may keep their backups in one folder. */
export const isOfAnotherVenue = (backup: { ownerId: string }, ownerId: string | undefined) =>
  backup.ownerId !== ownerId

/** Where a till keeps its backups: an absolute path, local or on the network. */
export const backupFolder = wholePath

/** The last backup that could be restored and passed the audit, and the terminal that has it. */
export const verifiedBackup = z.looseObject({
  takenAt: instant,
  terminalId: id,
  folder: z.string(),
  revision: z.number().int(),
  bytes: z.number().int(),
  keys: z.number().int(),
  /** When the oldest backup in that folder was taken. The tills' journals reach back to it. */
  oldestAt: instant.optional(),
})

/**
 * The cluster's last restore: when, by whom, and the backup's time. `aside`: where that terminal keeps the old data.
 */
export const restoredCluster = z.looseObject({
  at: instant,
  by: z.string(),
  terminalId: id,
  takenAt: instant,
  aside: z.string().optional(),
  /** Drawn by the page that waits for its result. */
  restoreId: id.optional(),
  /** Each till automatically recovers those of its sales that the restored cluster lacks. */
  recovers: z.boolean().optional(),
  /** No backup was restored: a computer went on with its own copy of the data. */
  isTakeOver: z.boolean().optional(),
})
