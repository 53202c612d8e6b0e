import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect } from '@playwright/test'

const script = join(import.meta.dirname, '..', '..', 'resources', 'start', 'start.mjs')

/** Runs the `npm start` script. Disposing of the result stops it as Ctrl+C would. */
export function npmStart(args: readonly string[], environment: Record<string, string> = {}) {
  const env = { ...process.env, LANGUAGE: 'en_GB', ...environment }
  const child = spawn(process.execPath, [script, ...args], { env, stdio: ['ignore', 'pipe', 'pipe'] })
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', chunk => (output += chunk))
  const ended = once(child, 'exit').then(([status]) => status as number | null)
  const stop = () => {
    child.kill('SIGINT')
    return ended
  }
  return {
    ended,
    stop,
    /** Waits for matching output. @returns the first capture group, or the whole match if there is none */
    async says(wanted: RegExp): Promise<string> {
      await expect.poll(() => output, { timeout: 90_000 }).toMatch(wanted)
      const [whole = '', group = whole] = wanted.exec(output) ?? []
      return group
    },
    [Symbol.asyncDispose]: async () => void (await stop()),
  }
}
