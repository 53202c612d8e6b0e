import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { promisify } from 'node:util'

const run = promisify(execFile)

/**
 * Runs a system tool to completion.
 *
 * @returns its output
 * @throws with the last line of its error output, if it fails or takes longer than `timeoutMs`
 */
export async function runTool(
  command: string,
  args: readonly string[],
  options: { cwd?: string; timeoutMs?: number; environment?: NodeJS.ProcessEnv } = {},
): Promise<string> {
  const { cwd, timeoutMs = 300_000, environment = process.env } = options
  try {
    // The tool's errors are only shown to people, never parsed, so the locale does not matter.
    const { stdout } = await run(command, args, {
      cwd,
      timeout: timeoutMs,
      env: environment,
      windowsHide: true,
    })
    return stdout
  } catch (error) {
    const complaint = (error as { stderr?: string }).stderr?.trim().split('\n').at(-1)
    throw new Error(complaint || `${command} could not be run`, { cause: error })
  }
}

/**
 * Queries a system tool. Many tools use a non-zero exit status to mean "no", so that is not treated as a failure.
 * @returns the output, or undefined if the tool is missing, was killed or timed out
 */
export function askTool(command: string, ...args: string[]): Promise<string | undefined> {
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' }
  return new Promise(resolve =>
    execFile(command, args, { env, timeout: 5_000, windowsHide: true }, (error, stdout) =>
      resolve(error && typeof error.code !== 'number' ? undefined : stdout.trim()),
    ),
  )
}

/** Starts a program that may outlast this process. @returns false if it is missing, or fails within the given time */
export async function startTool(command: string, args: string[], failsWithinMs = 3_000): Promise<boolean> {
  const exit = once(spawn(command, args, { stdio: 'ignore', detached: true }), 'exit')
  const [status] = await Promise.race([exit.catch(() => [1]), delay(failsWithinMs, [0])])
  return status === 0
}
