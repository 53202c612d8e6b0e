import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { setTimeout as delay } from 'node:timers/promises'
import { desktopFolder, isPacked, noWindowStatus, programName } from '.'
import { handOver } from './hand-over'

/** The Electron application in this command's package. The zip and the npm tarball do not include one. */
export function ownDesktop(): string | undefined {
  const program = join(dirname(dirname(process.execPath)), desktopFolder, programName)
  return isPacked() && existsSync(program) ? program : undefined
}

/** How Electron exited without showing a window, and its last output on stderr. */
interface WindowFailure {
  how: string
  said: string
}

/**
 * Runs the desktop application until it exits. Used by the installed command and `npm start`. If no window appears and
 * the cause is unknown, retries without graphics acceleration.
 * @param sandboxRemedy completes the sentence "For the desktop window, …"
 * @returns the exit status, or one line explaining why there is no window and how to fix that
 */
export async function runDesktop(
  program: string,
  args: readonly string[],
  sandboxRemedy = 'install the .deb package.',
): Promise<number | string> {
  const all = [...switches(), ...args]
  const outcome = await tryDesktop(program, all)
  if (typeof outcome === 'number') return outcome
  const known = knownCause(outcome.said, sandboxRemedy)
  if (known) return known
  if (all.includes('--disable-gpu'))
    return `${outcome.how} For the desktop window, fix the error above and start again.`
  process.stderr.write(`${outcome.how} Trying again without the graphics card.\n`)
  return runDesktop(program, ['--disable-gpu', ...args], sandboxRemedy)
}

function knownCause(said: string, sandboxRemedy: string): string | undefined {
  const [, library] = /error while loading shared libraries: ([^:\s]+)/.exec(said) ?? []
  if (library)
    return `The library ${library} is missing. For the desktop window, install the package that provides it.`
  if (/FATAL.*(sandbox|namespace)|Failed to move to new namespace/i.test(said))
    return `This system restricts Chromium's sandbox, as Ubuntu 24.04 does. For the desktop window, ${sandboxRemedy}`
  if (said.includes('Missing X server'))
    return 'The display set in DISPLAY is not responding. For the desktop window, start from a graphical desktop.'
  return undefined
}

/**
 * The only way to check that the libraries, sandbox and display work is to launch the application. It sends a message
 * once it is up (electron/hosts/desktop/starter.ts), so if it exits without that message, it failed to start.
 */
async function tryDesktop(program: string, args: readonly string[]): Promise<number | WindowFailure> {
  let wasUp = false
  try {
    const child = spawn(program, args, {
      env: environmentFor([program, ...args]),
      stdio: ['inherit', 'inherit', 'pipe', 'ipc'],
    })
    child.once('message', () => {
      wasUp = true
    })
    const lastWords = child.stderr && passOn(child.stderr)
    const { status, signal, wasStopped } = await handOver(child)
    const said = (await lastWords?.()) ?? ''
    const hasFailed = status === noWindowStatus || (status !== 0 && !wasUp)
    return hasFailed && !wasStopped
      ? { how: `Electron exited with ${signal ?? `status ${status}`}.`, said }
      : status
  } catch (error) {
    return { how: `Electron cannot be run: ${(error as Error).message}.`, said: '' }
  }
}

/** Chromium logs an error for each missing D-Bus service, but works without these services. */
const dbusNoise = /^\[[\d:/.]+:ERROR:dbus\/\w+\.cc:\d+\]/

/**
 * Copies Electron's stderr to ours, without the noise.
 * @returns a function to call after Electron exits, which stops copying and returns the last lines
 */
function passOn(stderr: Readable): () => Promise<string> {
  let said = ''
  const lines = createInterface({ input: stderr }).on('line', line => {
    if (dbusNoise.test(line)) return
    process.stderr.write(`${line}\n`)
    said = `${said}${line}\n`.slice(-10_000)
  })
  const closed = once(lines, 'close').catch(() => {})
  return async () => {
    // A program that Electron has started, such as a PDF viewer, may keep the pipe open.
    await Promise.race([closed, delay(1_000, undefined, { ref: false })])
    stderr.destroy()
    return said
  }
}

function switches(): string[] {
  const given = process.env.TICKETCD_ELECTRON_FLAGS?.match(/\S+/g) ?? []
  // Chromium refuses to run as root with the sandbox enabled.
  return process.getuid?.() === 0 ? ['--no-sandbox', ...given] : given
}

function environmentFor(line: readonly string[]): NodeJS.ProcessEnv {
  // Some editors set this variable in their terminals. It would make Electron run as plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env
  if (/^[ -~]*$/.test(line.join(' ')) || String(spawnSync('locale', ['charmap']).stdout).trim() === 'UTF-8')
    return env
  // Electron decodes paths using the locale. Under a folder such as /home/jürgen, it would not find its preload script.
  return { ...env, LC_ALL: 'C.UTF-8', LANGUAGE: env.LANGUAGE || env.LC_ALL || env.LC_MESSAGES || env.LANG }
}
