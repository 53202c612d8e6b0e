import { existsSync, statSync } from 'node:fs'
import { basename, delimiter, dirname, join } from 'node:path'
import { platform } from '../os'

/** The name of the command, the package and the window class. */
export const programName = 'ticketcd-box-office'

/** The application's identifier on Windows and macOS. */
export const applicationId = 'org.ticketcd.box-office'

/** The command that users type to start the application. The installed command sets the variable; a checkout does not. */
export const startCommand = (): string => process.env.TICKETCD_COMMAND ?? 'npm start --'

/** The command that users type before a subcommand such as `audit`. */
export const cliCommand = (): string => process.env.TICKETCD_COMMAND ?? 'npm run cli --'

/** The folder inside a package where its bundled Node and etcd are. */
export const runtimeFolder = 'runtime'

/** The folder inside a Linux package where the Electron application is. */
export const desktopFolder = 'desktop'

/**
 * Whether this process is the command from one of our packages, or a desktop application that such a command started and
 * can restart. False for npm, a checkout, and the Windows and macOS installers.
 */
export function isPacked(): boolean {
  const folder = basename(dirname(process.execPath))
  return folder === runtimeFolder || (folder === desktopFolder && process.send !== undefined)
}

/** The executable and script that start the update in `folder`. On Windows, the originally installed executable is reused. */
export const commandIn = (folder: string): [node: string, script: string] => [
  platform.locations.keepsProgramPath
    ? process.execPath
    : join(folder, runtimeFolder, platform.locations.programFile('node')),
  join(folder, 'out', 'main', 'command.js'),
]

/**
 * Puts the bundled etcd first on the PATH. In a package, etcd is next to `out`; in a Windows installation, it is next to
 * the executable.
 * @param scripts the folder of the build's entry points
 */
export function preferOwnEtcd(scripts: string): void {
  const folders = [join(scripts, '..', '..'), dirname(process.execPath)].map(root =>
    join(root, runtimeFolder),
  )
  process.env.PATH = [...folders.filter(existsSync), process.env.PATH].filter(Boolean).join(delimiter)
}

/**
 * The Windows installer writes this file when it needs to replace the program. An old file is ignored, because it is left
 * over from an aborted run.
 */
export const isInstallerWaiting = (): boolean =>
  (statSync(`${process.execPath}.stop`, { throwIfNoEntry: false })?.mtimeMs ?? 0) > performance.timeOrigin

/** The exit status with which the application asks the installed command to start the newest version. */
export const restartStatus = 75

/** The exit status when the desktop application cannot render a window. The launcher then runs the browser host instead. */
export const noWindowStatus = 69

/** Whether this script is part of one of our packages or installers, and so will still exist after a reboot. */
export const isInstalled = (): boolean =>
  [runtimeFolder, desktopFolder].includes(basename(dirname(process.execPath))) ||
  import.meta.dirname.includes('app.asar')
