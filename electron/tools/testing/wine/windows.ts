import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { copyFile, cp, link, lstat, mkdir, readFile, rm } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { basename, join, win32 } from 'node:path'
import { inject } from 'vitest'
import { programName } from '../../../platform/installation'
import { bundle } from './bundle'
import { type ProgramExit, startProgram, type WineProgram } from './program'

type Environment = Record<string, string>

/** A Wine prefix containing the unpacked zip. Its Node programs always run with strict Windows file locking. */
export class Windows {
  readonly prefix = join(tmpdir(), `box-office-wine-${randomUUID()}`)
  /** The unpacked zip. Its files are hard links, so replace a file instead of writing to it. */
  readonly packageFolder = `C:\\${programName}`
  readonly userFolder = `C:\\users\\${userInfo().username}`
  /** Variables, such as `CUPS_SERVER`, to add to the environment of every program started from now on. */
  readonly env: Environment = {}
  private readonly started: WineProgram[] = []

  async create(): Promise<void> {
    const wine = inject('wine')
    if ('missing' in wine) throw new Error(wine.missing)
    await copyCheaply(wine.template, this.prefix, path => /\.(dll|exe|drv|sys|ocx|cpl|nls)$/.test(path))
    await copyCheaply(wine.laidOut, this.path(this.packageFolder), () => true)
    await copyFile(wine.strictLocks, this.path('C:\\strict-locks.mjs'))
    await mkdir(this.path('C:\\output'))
    await this.switchOn()
  }

  /** The Linux path for a path on drive C, or on a drive that the test has linked into `dosdevices`. */
  path(windowsPath: string): string {
    const [drive = '', ...parts] = windowsPath.split('\\')
    return join(this.prefix, /^c:$/i.test(drive) ? 'drive_c' : `dosdevices/${drive.toLowerCase()}`, ...parts)
  }

  /** Starts any Windows program, such as `['reg', 'query', key]`. */
  start(commandLine: string[], env: Environment = {}): WineProgram {
    const program = startProgram(commandLine, { ...this.environment(), ...env }, this.path('C:\\output'))
    this.started.push(program)
    return program
  }

  run(commandLine: string[], env?: Environment): Promise<ProgramExit> {
    return this.start(commandLine, env).ended
  }

  /** The command line for the packaged Node. */
  node(...args: string[]): string[] {
    return [win32.join(this.packageFolder, 'runtime', 'node.exe'), ...args]
  }

  /** The command line that runs `ticketcd-box-office`. */
  command(...args: string[]): string[] {
    return this.node(win32.join(this.packageFolder, 'out', 'main', 'command.js'), ...args)
  }

  /** Compiles one of the project's TypeScript files. @returns the command line that runs it with the packaged Node and libraries */
  async script(source: string, ...args: string[]): Promise<string[]> {
    const folder = win32.join(this.packageFolder, 'scripts')
    return this.node(win32.join(folder, basename(await bundle(source, this.path(folder)))), ...args)
  }

  /** @param pid the Windows process id */
  async inspect(pid: number): Promise<{ program: string; hasConsole: boolean }> {
    const file = `C:\\output\\${randomUUID()}.json`
    const script = await this.script(join(import.meta.dirname, 'inspect-process.ts'), String(pid), file)
    const { status, stderr } = await this.run(script)
    if (status !== 0) throw new Error(stderr)
    return JSON.parse(await readFile(this.path(file), 'utf8'))
  }

  /** Notifies every window that the user is signing out, as Windows does, and then terminates the remaining programs. */
  async endSession(): Promise<void> {
    await this.run(['wineboot', '--end-session', '--force', '--kill', '--shutdown'])
    await this.cutPower()
    await this.switchOn()
  }

  /** Kills every program immediately, and leaves the computer ready to start new ones. */
  async restart(): Promise<void> {
    await this.cutPower()
    await this.switchOn()
  }

  async remove(): Promise<void> {
    await this.cutPower()
    await rm(this.prefix, { recursive: true, force: true })
  }

  /** Keeps Wine's server alive for a minute. It would otherwise exit after each program and take seconds to restart. */
  private async switchOn(): Promise<void> {
    await this.server('--persistent=60')
  }

  private async cutPower(): Promise<void> {
    await this.server('--kill')
    await this.server('--wait')
    await Promise.all(this.started.splice(0).map(program => program.kill()))
  }

  private async server(flag: string): Promise<void> {
    await once(spawn('wineserver', [flag], { env: this.environment(), stdio: 'ignore' }), 'exit')
  }

  /** Inherits nothing from the test's own environment, such as its etcd or its display. */
  private environment(): NodeJS.ProcessEnv {
    return {
      PATH: process.env.PATH,
      HOME: this.prefix,
      LC_ALL: 'C.UTF-8',
      WINEPREFIX: this.prefix,
      WINEDEBUG: '-all',
      // Disable Wine's own PowerShell, and allow a test to replace netsh.
      WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe,powershell.exe=;netsh.exe=n,b',
      NODE_OPTIONS: '--require C:/strict-locks.mjs',
      TICKETCD_SERVE_AT: '127.0.0.1',
      TICKETCD_DISCOVERY: 'off',
      ...this.env,
    }
  }
}

/** Copies a folder, hard-linking the files that never change. Falls back to copying when a link would cross file systems. */
export function copyCheaply(from: string, to: string, isConstant: (path: string) => boolean): Promise<void> {
  const needsCopy = async (source: string, target: string) =>
    !(isConstant(source) && (await lstat(source)).isFile()) ||
    link(source, target).then(
      () => false,
      () => true,
    )
  return cp(from, to, { recursive: true, verbatimSymlinks: true, filter: needsCopy })
}
