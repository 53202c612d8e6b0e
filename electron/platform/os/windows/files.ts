import { setTimeout as delay } from 'node:timers/promises'
import type { Files } from '../model'

/** Virus scanners, search indexers and backup programs usually release a file within a second or two. */
const releasedWithinMs = 10_000

/**
 * Windows returns "sharing violation" (`EBUSY`) for an open file. However, it returns "access denied" (`EPERM`) when
 * replacing an open file, moving a folder that contains one, or accessing a file that is being deleted.
 */
function mayBeHeld({ code, syscall = '' }: NodeJS.ErrnoException): boolean {
  if (code === 'EPERM' || code === 'EACCES') return ['rename', 'unlink', 'rmdir'].includes(syscall)
  return code === 'EBUSY' || (code === 'ENOTEMPTY' && syscall === 'rmdir')
}

export const files: Files = {
  async whenReleased(operation) {
    const deadline = performance.now() + releasedWithinMs
    for (let pauseMs = 5; ; pauseMs = Math.min(pauseMs * 2, 200)) {
      try {
        return await operation()
      } catch (error) {
        if (!mayBeHeld(error as Error)) throw error
        if (performance.now() > deadline) throw Object.assign(error as Error, { code: 'EBUSY' })
      }
      await delay(pauseMs)
    }
  },
  // Windows cannot open a folder to sync it, and NTFS journals folder changes anyway.
  async syncFolder() {},
}
