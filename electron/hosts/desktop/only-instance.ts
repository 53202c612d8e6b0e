import { setTimeout as delay } from 'node:timers/promises'
import { app } from 'electron'
import { readRunning } from '../../cluster/data-folder'
import type { Flags } from '../launch/flags'
import { refuseOtherPages } from '../launch/launch'

/**
 * Acquires Electron's lock on the data folder. If another instance holds it, that instance opens a window instead.
 *
 * @returns whether this process should run the application
 * @throws a user-facing error if the other instance will not open a window for this launch
 */
export async function isOnlyInstance(flags: Flags): Promise<boolean> {
  while (!app.requestSingleInstanceLock()) {
    const other = await readRunning(flags.dataDir)
    if (other?.host !== 'desktop' || !other.isEnding) {
      if (other) refuseOtherPages(other, flags)
      return false
    }
    // An instance that is shutting down will release the lock shortly.
    await delay(100)
  }
  return true
}
