import { shell } from 'electron'
import { platform } from '../../platform/os'

/** Finding a program can take many seconds on a busy computer. The long timeout causes no delay if the file opens. */
const failsWithinMs = 60_000

/** Opens a file or a folder in the system's default program. @returns false if there is no such program */
export async function openPath(path: string): Promise<boolean> {
  // On Linux, Electron never reports the outcome.
  return platform.name === 'linux'
    ? platform.session.open(path, failsWithinMs)
    : (await shell.openPath(path)) === ''
}
