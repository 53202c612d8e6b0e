import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { dirname } from 'node:path'
import { ConstantBackoff, handleWhen, retry } from 'cockatiel'
import { coded } from '#shared/languages/coded'
import { open, rename, rm, syncFolder } from '../../../platform/os/file-system'
import { beginsLikeDatabase } from '../local/database-file'
import { ClusterFailure, type Connection } from '../model'
import { BackupFailure, fileFailure } from './failure'

/** etcd ends a snapshot with the SHA-256 of everything before it. */
const sumBytes = 32

/** Sync after this many bytes. Otherwise a slow disk would seem to hang in the final sync. */
const unsyncedBytes = 8 * 1024 * 1024

/** Enough retries for five nodes to restart one after another. */
const afterCutOff = { maxAttempts: 6, backoff: new ConstantBackoff(2_000) }

/** The suffix of a snapshot file until it is complete. */
export const draftSuffix = '.part'

/**
 * Writes a full, verified snapshot of the cluster to a file atomically, replacing any existing file. If the node stops
 * partway through, for example while space is being reclaimed, the snapshot restarts on a reachable node.
 * @param onProgress called with the bytes written and the total
 * @returns the file's size in bytes
 * @throws BackupFailure `missing`, `denied`, `full`, `damaged`; ClusterFailure if the cluster becomes unreachable
 */
export async function saveSnapshot(
  connection: Pick<Connection, 'snapshot'>,
  path: string,
  onProgress: (doneBytes: number, totalBytes: number) => void = () => {},
): Promise<number> {
  let hasBegun = false
  const write = () =>
    writeSnapshot(connection, path, (doneBytes, totalBytes) => {
      hasBegun = true
      onProgress(doneBytes, totalBytes)
    })
  const isCutOff = handleWhen(
    error =>
      hasBegun &&
      error instanceof ClusterFailure &&
      error.kind === 'unavailable' &&
      error.reason !== 'closed',
  )
  return retry(isCutOff, afterCutOff).execute(write)
}

async function writeSnapshot(
  connection: Pick<Connection, 'snapshot'>,
  path: string,
  onProgress: (doneBytes: number, totalBytes: number) => void,
): Promise<number> {
  const draft = `${path}${draftSuffix}`
  try {
    const file = await open(draft, 'w', 0o600)
    let bytes = 0
    let synced = 0
    const check = sumAtTheEnd()
    try {
      for await (const part of connection.snapshot()) {
        await file.writeFile(part.bytes)
        check.take(part.bytes)
        bytes += part.bytes.length
        if (bytes - synced >= unsyncedBytes) {
          await file.datasync()
          synced = bytes
        }
        onProgress(bytes, bytes + part.remainingBytes)
      }
      await file.sync()
    } finally {
      await file.close()
    }
    if (!check.agrees()) throw new BackupFailure('damaged', coded.backup.connectionBroke())
    await rename(draft, path)
    await syncFolder(dirname(path))
    return bytes
  } catch (error) {
    await rm(draft, { force: true }).catch(() => {})
    throw fileFailure(path, error)
  }
}

/**
 * Reads a whole snapshot and verifies its checksum.
 * @returns its size in bytes
 * @throws BackupFailure `missing`, `denied`, `no-backup`, `damaged`
 */
export async function checkSnapshot(path: string): Promise<number> {
  const check = sumAtTheEnd()
  let bytes = 0
  try {
    for await (const part of createReadStream(path, {
      highWaterMark: 1024 * 1024,
    }) as AsyncIterable<Buffer>) {
      if (bytes === 0 && !beginsLikeDatabase(part))
        throw new BackupFailure('no-backup', coded.backup.notABackup(path))
      check.take(part)
      bytes += part.length
    }
  } catch (error) {
    throw fileFailure(path, error)
  }
  if (bytes === 0) throw new BackupFailure('no-backup', coded.backup.empty(path))
  if (!check.agrees()) throw new BackupFailure('damaged', coded.backup.damaged(path))
  return bytes
}

/** Hashes all but the last bytes, which hold the expected checksum. */
function sumAtTheEnd() {
  const hash = createHash('sha256')
  let last = Buffer.alloc(0)
  return {
    take(bytes: Uint8Array) {
      const all = Buffer.concat([last, bytes])
      const end = Math.max(0, all.length - sumBytes)
      hash.update(all.subarray(0, end))
      last = all.subarray(end)
    },
    agrees: () => hash.digest().equals(last),
  }
}
