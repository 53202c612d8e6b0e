import { spawn, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { desktopFolder, isPacked, noWindowStatus, programName } from '.'
import { handOver } from './hand-over'

/** The Electron application of the package that this command belongs to. The zip and npm's tarball have none. */
export function ownDesktop(): string | undefined {
  const program = join(dirname(dirname(process.execPath)), desktopFolder, programName)
  return isPacked() && existsSync(program) ? program : undefined
}

/**
 * Runs the desktop application to its end, for the installed command and for `npm start`. If it shows no window, it gets
 * a second try without the graphics card.
 * @returns its exit status, or a sentence on how it ended without a window
 */
export async function runDesktop(program: string, args: readonly string[]): Promise<number | string> {
  const all = [...switches(), ...args]
  const outcome = await tryDesktop(program, all)
  if (typeof outcome === 'number' || all.includes('--disable-gpu')) return outcome
  process.stderr.write(`${outcome} Trying again without the graphics card.\n`)
  return tryDesktop(program, ['--disable-gpu', ...all])
}

/**
 * Only a try shows whether libraries, sandbox and display work. So the application sends a message once it is up
 * (electron/desktop/starter.ts), and an end without one is a failed start.
 */
async function tryDesktop(program: string, args: readonly string[]): Promise<number | string> {
  let wasUp = false
  try {
    const child = spawn(program, args, {
      env: environmentFor([program, ...args]),
      stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    })
    child.once('message', () => {
      wasUp = true
    })
    const { status, signal, wasStopped } = await handOver(child)
    const hasFailed = status === noWindowStatus || (status !== 0 && !wasUp)
    return hasFailed && !wasStopped ? `Electron ended with ${signal ?? `status ${status}`}.` : status
  } catch (error) {
    return `Electron cannot be run: ${(error as Error).message}.`
  }
}

function switches(): string[] {
  const given = process.env.TICKETCD_ELECTRON_FLAGS?.match(/\S+/g) ?? []
  // Chromium refuses to run as root with its sandbox.
  return process.getuid?.() === 0 ? ['--no-sandbox', ...given] : given
}

function environmentFor(line: readonly string[]): NodeJS.ProcessEnv {
  // The terminals of some editors set this variable, which would turn Electron into a plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env
  if (/^[ -~]*$/.test(line.join(' ')) || String(spawnSync('locale', ['charmap']).stdout).trim() === 'UTF-8')
    return env
  // Electron reads its paths in the locale's encoding. Below a folder such as /home/jürgen, it would lose its preload script.
  return { ...env, LC_ALL: 'C.UTF-8', LANGUAGE: env.LANGUAGE || env.LC_ALL || env.LC_MESSAGES || env.LANG }
}
