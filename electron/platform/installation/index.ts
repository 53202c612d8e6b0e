import { existsSync, statSync } from 'node:fs'
import { basename, delimiter, dirname, join } from 'node:path'
import { platform } from '../os'

/** The name of the command, the package and the window class. */
export const programName = 'ticketcd-box-office'

/** What Windows and macOS know the application by. */
export const applicationId = 'org.ticketcd.box-office'

/** What a person types to start the application here. The installed command sets the variable; a checkout does not. */
export const startCommand = (): string => process.env.TICKETCD_COMMAND ?? 'npm start --'

/** What a person types before a subcommand such as `audit`. */
export const cliCommand = (): string => process.env.TICKETCD_COMMAND ?? 'npm run cli --'

/** The folder of a package that holds its own Node and etcd. */
export const runtimeFolder = 'runtime'

/** The folder of a Linux package that holds the Electron application. */
export const desktopFolder = 'desktop'

/**
 * Whether this process is the command of one of our packages, or the desktop application that such a command has started
 * and can start again. npm, a checkout and the installers of Windows and macOS are neither.
 */
export function isPacked(): boolean {
  const folder = basename(dirname(process.execPath))
  return folder === runtimeFolder || (folder === desktopFolder && process.send !== undefined)
}

/** The program and the script that start the update in `folder`. On Windows, that program stays the installed one. */
export const commandIn = (folder: string): [node: string, script: string] => [
  platform.locations.keepsProgramPath
    ? process.execPath
    : join(folder, runtimeFolder, platform.locations.programFile('node')),
  join(folder, 'out', 'main', 'command.js'),
]

/**
 * Puts the etcd that came with the application first on the PATH. A package has it beside `out`, and the Windows installer
 * beside the program.
 * @param scripts the folder of the build's entries
 */
export function preferOwnEtcd(scripts: string): void {
  const folders = [join(scripts, '..', '..'), dirname(process.execPath)].map(root =>
    join(root, runtimeFolder),
  )
  process.env.PATH = [...folders.filter(existsSync), process.env.PATH].filter(Boolean).join(delimiter)
}

/** The Windows installer writes this file when it needs to replace the program. An older file is from a run that broke off. */
export const isInstallerWaiting = (): boolean =>
  (statSync(`${process.execPath}.stop`, { throwIfNoEntry: false })?.mtimeMs ?? 0) > performance.timeOrigin

/** The exit status with which the application asks the installed command to start the newest version. */
export const restartStatus = 75

/** The exit status of a desktop application that can draw no window. Whoever started it runs the browser host instead. */
export const noWindowStatus = 69

/** Whether this script lies in one of our packages or installers, and so will still be there after a restart of the computer. */
export const isInstalled = (): boolean =>
  [runtimeFolder, desktopFolder].includes(basename(dirname(process.execPath))) ||
  import.meta.dirname.includes('app.asar')
