import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import type { DiskPhase } from '#shared/base/stopped-phases'
import { type BackgroundJob, backgroundJob } from '../cluster/background-job'
import { systemClock } from '../platform/clock'
import type { Log } from '../platform/logging/log'
import { open, rm } from '../platform/os/file-system'

/** Test data, about as large as a big sale. It is random because a file system may store zeros without using any space. */
const trial = randomBytes(16_384)

/** Other errors, such as a virus scanner locking the new file, do not affect the journal, which is already open. */
const faults: Record<string, DiskPhase> = {
  ENOSPC: 'disk-full',
  EDQUOT: 'disk-full',
  EFBIG: 'disk-full',
  EROFS: 'disk-failed',
  EIO: 'disk-failed',
}

/** Writes to a till's folder as a sale does. @returns the fault that would stop a sale, if any */
export async function tryDisk(folder: string): Promise<DiskPhase | undefined> {
  const path = join(folder, '.disk-trial')
  try {
    const file = await open(path, 'w', 0o600)
    try {
      await rm(path, { force: true })
      await file.writeFile(trial)
      await file.datasync()
    } finally {
      await file.close()
    }
    return undefined
  } catch (error) {
    return faults[(error as NodeJS.ErrnoException).code ?? '']
  }
}

/** Every sale is written to the till's journal first, so selling needs a working disk as well as a working cluster. */
export function watchDisk(
  folder: string,
  log: Log,
  tell: (fault: DiskPhase | undefined) => void,
): BackgroundJob {
  let trying = Promise.resolve()
  return backgroundJob(
    { clock: systemClock, log },
    {
      name: 'own-disk',
      does: 'test the disk',
      everyMs: 5_000,
      atOnce: true,
      work() {
        trying = tryDisk(folder).then(tell)
        return trying
      },
      onClose: () => trying,
    },
  )
}
