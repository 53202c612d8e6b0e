import { setTimeout as delay } from 'node:timers/promises'
import type { Files } from '../model'

/** Virus scanners, search indexers and backup programs usually let go within a second or two. */
const releasedWithinMs = 10_000

/**
 * Windows answers "sharing violation" (`EBUSY`) for a file that is open. But it answers "access denied" (`EPERM`) for
 * replacing such a file, for moving a folder with one, and for one that is being deleted.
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
  // Windows cannot open a folder, and NTFS journals changes to it.
  async syncFolder() {},
}
