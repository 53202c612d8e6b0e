import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { copyFile, cp, link, lstat, mkdir, readFile, rm } from 'node:fs/promises'
import { tmpdir, userInfo } from 'node:os'
import { basename, join, win32 } from 'node:path'
import { inject } from 'vitest'
import { programName } from '../../../platform/installation'
import { bundle } from './bundle'
import { type ProgramExit, type WineProgram, startProgram } from './program'

type Environment = Record<string, string>

/** A Wine prefix with the unpacked zip in it. Node's programs always run there with Windows' strict locks. */
export class Windows {
  readonly prefix = join(tmpdir(), `box-office-wine-${randomUUID()}`)
  /** The unpacked zip. Its files are hard links, so replace a file instead of writing to it. */
  readonly packageFolder = `C:\\${programName}`
  readonly userFolder = `C:\\users\\${userInfo().username}`
  /** Added to the environment of each program that starts from now on, such as `CUPS_SERVER`. */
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

  /** Where Linux finds a path of drive C, or of a drive that the test has linked into `dosdevices`. */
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

  /** The command line of the package's Node. */
  node(...args: string[]): string[] {
    return [win32.join(this.packageFolder, 'runtime', 'node.exe'), ...args]
  }

  /** The command line of `ticketcd-box-office`. */
  command(...args: string[]): string[] {
    return this.node(win32.join(this.packageFolder, 'out', 'main', 'command.js'), ...args)
  }

  /** Compiles a TypeScript file of the project. @returns the command line that runs it with the package's Node and libraries */
  async script(source: string, ...args: string[]): Promise<string[]> {
    const folder = win32.join(this.packageFolder, 'scripts')
    return this.node(win32.join(folder, basename(await bundle(source, this.path(folder)))), ...args)
  }

  /** @param pid the id that Windows has for the process */
  async inspect(pid: number): Promise<{ program: string; hasConsole: boolean }> {
    const file = `C:\\output\\${randomUUID()}.json`
    const script = await this.script(join(import.meta.dirname, 'inspect-process.ts'), String(pid), file)
    const { status, stderr } = await this.run(script)
    if (status !== 0) throw new Error(stderr)
    return JSON.parse(await readFile(this.path(file), 'utf8'))
  }

  /** Tells every window that the user is signing out, as Windows does, and then ends the programs that remain. */
  async endSession(): Promise<void> {
    await this.run(['wineboot', '--end-session', '--force', '--kill', '--shutdown'])
    await this.cutPower()
    await this.switchOn()
  }

  /** Ends every program at once, and leaves the computer ready for the next one. */
  async restart(): Promise<void> {
    await this.cutPower()
    await this.switchOn()
  }

  async remove(): Promise<void> {
    await this.cutPower()
    await rm(this.prefix, { recursive: true, force: true })
  }

  /** Wine's server would otherwise end after each program, and take seconds to start again. It waits a minute instead. */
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

  /** Nothing of the test's own environment gets in, such as its etcd or its display. */
  private environment(): NodeJS.ProcessEnv {
    return {
      PATH: process.env.PATH,
      HOME: this.prefix,
      LC_ALL: 'C.UTF-8',
      WINEPREFIX: this.prefix,
      WINEDEBUG: '-all',
      // Wine's own PowerShell is switched off, and a test may replace its netsh.
      WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe,powershell.exe=;netsh.exe=n,b',
      NODE_OPTIONS: '--require C:/strict-locks.mjs',
      TICKETCD_SERVE_AT: '127.0.0.1',
      ...this.env,
    }
  }
}

/** Copies a folder, with hard links for the files that never change. A link to another file system fails, and is copied. */
export function copyCheaply(from: string, to: string, isConstant: (path: string) => boolean): Promise<void> {
  const needsCopy = async (source: string, target: string) =>
    !(isConstant(source) && (await lstat(source)).isFile()) ||
    link(source, target).then(
      () => false,
      () => true,
    )
  return cp(from, to, { recursive: true, verbatimSymlinks: true, filter: needsCopy })
}
