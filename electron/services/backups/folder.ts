import { readdir, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { z } from 'zod'
import type { Backup } from '#shared/backups/contract'
import type { BackupFile } from '#shared/backups/restoring'
import { encryptedSuffix } from '#shared/backups/stick'
import { instant } from '#shared/events/event'
import { fileFailure } from '../../cluster/etcd/backup/failure'
import { draftSuffix } from '../../cluster/etcd/backup/snapshot-file'
import { writeWhole } from '../../platform/files/write-whole'
import { mkdir, readFile, rm } from '../../platform/os/file-system'

/**
 * `box-office-2026-11-20T18-00-04-T01@5f0c2a91.db` encodes the time in UTC, the till and the venue. Several tills may
 * share a folder; each removes only its own backups.
 */
const namePattern = /^box-office-(\d{4}-\d\d-\d\dT)(\d\d)-(\d\d)-(\d\d)-([\w.-]+)@([\w.-]+)\.db$/

/** Identifies a till and its venue. */
export interface Taker {
  terminalId: string
  ownerId: string
}

/** Whether this till took the backup. */
export const isBy = (taker: Taker, { terminalId, ownerId }: Partial<Pick<Backup, keyof Taker>>) =>
  terminalId === taker.terminalId && ownerId === taker.ownerId

/** The verification result is stored beside the backup, so that the two can be copied together. */
const notePath = (path: string) => `${path}.json`
const note = z.looseObject({
  v: z.literal(1),
  at: instant,
  revision: z.number(),
  keys: z.number(),
  orders: z.number(),
  violations: z.number(),
})

export const nameOf = (at: number, { terminalId, ownerId }: Taker) =>
  `box-office-${new Date(at).toISOString().slice(0, 19).replaceAll(':', '-')}-${terminalId}@${ownerId}.db`

function readName(name: string): Pick<Backup, 'takenAt' | 'terminalId' | 'ownerId'> | undefined {
  const [, day, hour, minute, second, terminalId, ownerId] = namePattern.exec(name) ?? []
  return terminalId && ownerId
    ? { takenAt: `${day}${hour}:${minute}:${second}.000Z`, terminalId, ownerId }
    : undefined
}

/** The backups in a folder, newest first. Empty if the folder does not exist. @throws BackupFailure `denied` */
export async function listBackups(folder: string): Promise<Backup[]> {
  const names = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return []
    throw fileFailure(folder, error)
  })
  const backups: Backup[] = []
  // Read the files one at a time. Otherwise a hung disk would block every file I/O thread, and so the journal too.
  for (const name of names) {
    const named = readName(name)
    const file = named && (await backupFileIn(folder, name))
    if (file) backups.push({ ...file, ...named })
  }
  return backups.sort(newestFirst)
}

export const newestFirst = (a: BackupFile, b: BackupFile) => (a.takenAt < b.takenAt ? 1 : -1)

/** Looks up a backup file with any name. Undefined if it does not exist. */
export async function backupFileIn(folder: string, name: string): Promise<BackupFile | undefined> {
  const file = await stat(join(folder, name)).catch(() => undefined)
  if (!file?.isFile()) return undefined
  const found = await readNote(join(folder, name))
  return {
    name,
    takenAt: file.mtime.toISOString(),
    ...readName(basename(name, encryptedSuffix)),
    bytes: file.size,
    ...(found && { found }),
  }
}

/** An unreadable note counts as absent: the backup can be verified again. */
async function readNote(path: string): Promise<Backup['found']> {
  try {
    const { v: _v, ...found } = note.parse(JSON.parse(await readFile(notePath(path), 'utf8')))
    return found
  } catch {
    return undefined
  }
}

export async function writeNote(path: string, found: NonNullable<Backup['found']>): Promise<void> {
  try {
    // The backup's drive may have been pulled out during the check.
    await stat(path)
    await writeWhole(notePath(path), JSON.stringify({ v: 1, ...found }))
  } catch (error) {
    throw fileFailure(path, error)
  }
}

export async function removeBackup(folder: string, name: string): Promise<void> {
  const path = join(folder, name)
  try {
    for (const file of [path, notePath(path)]) await rm(file, { force: true })
  } catch (error) {
    throw fileFailure(path, error)
  }
}

/** Creates the folder but not its parents. Otherwise a path on an unmounted disk would be created on the local disk. */
export async function openFolder(folder: string, taker: Taker): Promise<void> {
  try {
    await mkdir(folder, { mode: 0o700 }).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EEXIST') throw error
    })
    // Remove the drafts that this till was writing when it was killed.
    for (const name of await readdir(folder))
      if (name.endsWith(draftSuffix) && isBy(taker, readName(name.slice(0, -draftSuffix.length)) ?? {}))
        await rm(join(folder, name), { force: true })
  } catch (error) {
    throw fileFailure(folder, error)
  }
}
