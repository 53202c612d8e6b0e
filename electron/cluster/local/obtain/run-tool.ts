import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'

const run = promisify(execFile)

/**
 * Runs one of the system's tools to its end.
 *
 * @returns what it printed.
 * @throws with the last line of its complaint, when it fails or takes longer than `timeoutMs`.
 */
export async function runTool(
  command: string,
  args: readonly string[],
  options: { cwd?: string; timeoutMs?: number; environment?: NodeJS.ProcessEnv } = {},
): Promise<string> {
  const { cwd, timeoutMs = 300_000, environment = process.env } = options
  try {
    // The tool's errors are only shown to people, never parsed, so the locale does not matter.
    const { stdout } = await run(located(command), args, {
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
 * The `tar` of Windows and of macOS reads zips. Git Bash and Homebrew put GNU tar before it on the PATH, which reads no
 * zip and takes `C:` for another computer.
 */
function located(command: string): string {
  if (command !== 'tar') return command
  if (process.platform === 'win32')
    return join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'tar.exe')
  return process.platform === 'darwin' ? '/usr/bin/tar' : command
}
