import { readdir, stat } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import type { BackupFile } from '#shared/backups/restoring'
import { encryptedSuffix } from '#shared/backups/stick'
import { Refusal } from '#shared/contract/refusals'
import { messageIn } from '#shared/languages/coded'
import { fileFailure } from '../../../cluster/etcd/backup/failure'
import type { Log } from '../../../platform/logging/log'
import { readTypedPath } from '../../../platform/os/typed-path'
import { backupFileIn, newestFirst } from '../folder'
import { requireAnswer, requireReadable } from '../folder-answers'

export interface ChosenBackup {
  folder: string
  name: string
}

export interface RestoreRequest {
  /** Lets the page that asked for the restore follow its progress. */
  restoreId?: string | undefined
  /** Restores even if that starts a second cluster beside the running venue. */
  evenIfRunning?: boolean | undefined
}

export type BackupFolderListing = {
  folder: string
  backups: BackupFile[]
}

/**
 * The backups at a user-entered path: the file itself, or the folder's files ending in `.db` or `.db.age`.
 * @param usual the till's backup folder, which does not exist before its first backup
 * @throws BackupFailure; Refusal `BAD_PATH`
 */
export async function backupsAt(typed: string | undefined, usual: string): Promise<BackupFolderListing> {
  const path = readTypedPath(typed ?? usual, usual)
  await requireAnswer(path)
  const one = await backupFileIn(dirname(path), basename(path))
  if (one) return { folder: dirname(path), backups: [one] }
  const names = await readdir(path).catch((error: NodeJS.ErrnoException) => {
    if (path === usual && error.code === 'ENOENT') return []
    throw fileFailure(path, error)
  })
  const backups: BackupFile[] = []
  for (const name of names) {
    const file = basename(name, encryptedSuffix).endsWith('.db') && (await backupFileIn(path, name))
    if (file) backups.push(file)
  }
  return { folder: path, backups: backups.sort(newestFirst) }
}

/** @throws Refusal `NOT_FOUND`, BackupFailure */
export async function findBackup({ folder, name }: ChosenBackup): Promise<BackupFile> {
  await requireAnswer(folder)
  const file = await backupFileIn(folder, name)
  if (!file) throw new Refusal('NOT_FOUND', { what: 'backup', id: name })
  return file
}

/** Caches the result for the last file while that file is unchanged, so that a restore does not repeat the preview's check. */
export function checkingOnce<Found>(check: (path: string) => Promise<Found>) {
  let last: { mark: string; found: Found } | undefined
  return async ({ folder, name }: ChosenBackup): Promise<Found> => {
    const path = join(folder, name)
    await requireReadable(path)
    const { size, ctimeMs } = await stat(path).catch(error => Promise.reject(fileFailure(path, error)))
    const mark = `${size} ${ctimeMs} ${path}`
    if (last?.mark !== mark) last = { mark, found: await check(path) }
    return last.found
  }
}

/**
 * Turns the failures of `work` into the refusal `RESCUE_FAILED`, which a page can show.
 * @param does completes the log's sentence "could not …"
 */
export async function orRefused<T>(log: Log, does: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof Refusal) throw error
    log.warn({ 'event.action': 'backup-refused', err: error }, `could not ${does}`)
    throw new Refusal('RESCUE_FAILED', { detail: messageIn(error) }, { cause: error })
  }
}
