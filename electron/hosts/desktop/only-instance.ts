import { setTimeout as delay } from 'node:timers/promises'
import { app } from 'electron'
import { readRunning } from '../../cluster/data-folder'
import type { Flags } from '../launch/flags'
import { refuseOtherPages } from '../launch/launch'

/**
 * Takes Electron's lock on the data folder. If another instance has it, that one opens a window in answer.
 *
 * @returns whether this process is to run the application
 * @throws a sentence if the other instance opens no window for this start
 */
export async function isOnlyInstance(flags: Flags): Promise<boolean> {
  while (!app.requestSingleInstanceLock()) {
    const other = await readRunning(flags.dataDir)
    if (other?.host !== 'desktop' || !other.isEnding) {
      if (other) refuseOtherPages(other, flags)
      return false
    }
    // An instance that is ending gives the lock back in a moment.
    await delay(100)
  }
  return true
}
