import { randomInt } from 'node:crypto'
import { stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { coded } from '#shared/languages/coded'
import { BackupFailure, fileFailure } from '../../../cluster/etcd/backup/failure'
import type { Connection } from '../../../cluster/etcd/model'
import { absent, put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { instantOf } from '../../../platform/clock'
import type { Uses } from '../../../terminal/uses'
import { listBackups } from '../folder'
import { requireAnswer } from '../folder-answers'
import { isOwnDisk, mountPointOf, requireMounted } from '../mount-point'
import { encryptInto } from './encrypted-file'

const setting = keyspace.config.stick
const subject = setting.key()

/**
 * Writes an encrypted backup to a USB drive, and announces the time to every till.
 * @param backUp takes an unencrypted backup in `backupFolder` and returns its path
 * @throws BackupFailure
 */
export async function writeToStick(
  { connection, auditLog, clock, dataDir }: Uses<'connection' | 'auditLog' | 'clock'> & { dataDir: string },
  { by, folder, backupFolder }: { by: string; folder: string; backupFolder: string },
  backUp: () => Promise<string>,
): Promise<void> {
  await requireAnswer(folder)
  const [{ dev }, mountPoint] = await Promise.all([stat(folder), mountPointOf(folder)]).catch(error =>
    Promise.reject(fileFailure(folder, error)),
  )
  // The mount point may still exist after a USB drive is unplugged.
  if (await isOwnDisk(mountPoint, dataDir)) throw new BackupFailure('missing', coded.backup.noStick(folder))
  if (dev === (await deviceOf(backupFolder)))
    throw new BackupFailure('denied', coded.backup.holdsBackupFolder(backupFolder))
  if ((await listBackups(folder)).length > 0)
    throw new BackupFailure('denied', coded.backup.holdsPlainBackups(folder))
  const stickKey = await keyOfVenue(connection)
  const backup = await backUp()
  await requireMounted(mountPoint)
  // If the drive was removed during the write, report that, whether or not the write succeeded.
  await encryptInto(folder, backup, stickKey).finally(() => requireMounted(mountPoint))
  await auditLog.administer({
    compare: [],
    success: [put(subject, setting.encode({ stickKey, last: { at: instantOf(clock), folder } }))],
    entry: { actor: by, action: 'stick-written', subject, detail: { folder } },
  })
}

/** The drive for the next backup. A missing folder is created in its parent; if the parent is missing too, the backup fails. */
async function deviceOf(backupFolder: string): Promise<number | undefined> {
  await requireAnswer(backupFolder)
  const found = await stat(backupFolder)
    .catch(() => stat(dirname(backupFolder)))
    .catch(() => undefined)
  return found?.dev
}

/** The key is stored before the first backup to a USB drive, so a venue restored from that backup keeps the same key. */
async function keyOfVenue(connection: Connection): Promise<string> {
  const known = await connection.get(subject)
  if (known) return setting.read(known).stickKey
  const stickKey = Array.from({ length: 6 }, () => String(randomInt(100_000)).padStart(5, '0')).join('-')
  await connection.txn({ compare: [absent(subject)], success: [put(subject, setting.encode({ stickKey }))] })
  return keyOfVenue(connection)
}
