import { coded } from '#shared/languages/coded'
import { freeBytes } from '../../../platform/files/free-bytes'
import { BackupFailure, fileFailure } from './failure'

/** Always leave this much space free, because a cluster on the same disk would stop if the disk filled up. */
const leftBytes = 200_000_000

/** @throws BackupFailure `full` when writing `bytes` to `folder` would fill its disk */
export async function requireRoom(folder: string, bytes: number): Promise<void> {
  const free = await freeBytes(folder).catch(error => {
    throw fileFailure(folder, error)
  })
  const neededMb = Math.ceil((bytes + leftBytes) / 1e6)
  const freeMb = Math.floor(free / 1e6)
  if (freeMb < neededMb) throw new BackupFailure('full', coded.backup.noRoom(neededMb, folder, freeMb))
}
