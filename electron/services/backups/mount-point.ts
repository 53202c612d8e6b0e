/**
 * A mount point can remain after its drive is unplugged. Files written to it look like backups, but are on the computer's
 * own disk.
 */

import { realpath, stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { coded } from '#shared/languages/coded'
import { BackupFailure } from '../../cluster/etcd/backup/failure'

async function isMountPoint(path: string): Promise<boolean> {
  const { dev } = await stat(path)
  return dirname(path) === path || dev !== (await stat(dirname(path))).dev
}

/** The mount point of the drive that holds this folder. @throws a file system error */
export async function mountPointOf(folder: string): Promise<string> {
  // Some Windows network and virtual drives cannot resolve links.
  let path = await realpath(folder).catch(() => folder)
  while (!(await isMountPoint(path))) path = dirname(path)
  return path
}

/** Whether a mount point is on the system disk or the disk with the till's data. */
export const isOwnDisk = async (mountPoint: string, dataDir: string): Promise<boolean> =>
  mountPoint === '/' || (await stat(mountPoint)).dev === (await stat(dataDir)).dev

/** @throws BackupFailure `missing` if a drive is no longer mounted at `mountPoint` */
export async function requireMounted(mountPoint: string | undefined): Promise<void> {
  if (mountPoint === undefined || (await isMountPoint(mountPoint).catch(() => false))) return
  throw new BackupFailure('missing', coded.backup.disconnected(mountPoint))
}
