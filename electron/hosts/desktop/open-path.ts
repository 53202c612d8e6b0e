import { shell } from 'electron'
import { platform } from '../../platform/os'

/** On a busy computer, the search for a program takes many seconds. Nothing waits for a success. */
const failsWithinMs = 60_000

/** Opens a file or a folder in the program that the system has for it. @returns false if it has none */
export async function openPath(path: string): Promise<boolean> {
  // On Linux, Electron never tells what became of it.
  return platform.name === 'linux'
    ? platform.session.open(path, failsWithinMs)
    : (await shell.openPath(path)) === ''
}
