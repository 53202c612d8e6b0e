import { spawn } from 'node:child_process'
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
 * Runs the desktop application to its end. Only a try shows whether its libraries, its sandbox and the display work. So
 * the application sends a message once it is up (electron/desktop/starter.ts), and an end without one is a failed start.
 * A second try does without the graphics card.
 *
 * @returns its exit status, or a sentence on how it ended without a window
 */
export async function runDesktop(program: string, args: readonly string[]): Promise<number | string> {
  const outcome = await tryDesktop(program, args)
  return typeof outcome === 'number' ? outcome : tryDesktop(program, ['--disable-gpu', ...args])
}

async function tryDesktop(program: string, args: readonly string[]): Promise<number | string> {
  // The terminals of some editors set this variable, which would turn Electron into a plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env
  let wasUp = false
  try {
    const child = spawn(program, [...switches(), ...args], {
      env,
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
