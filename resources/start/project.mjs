import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The project's folder. */
export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))

/** A path inside the project. */
export const inProject = (...parts) => join(root, ...parts)

/** Prints a message for the user on stderr, because stdout belongs to the program that is started. */
export function say(sentence) {
  process.stderr.write(`${sentence}\n`)
}

/** Handles `--version`, which needs no install or build. @returns whether the flag was given */
export function toldVersion() {
  if (!process.argv.includes('--version')) return false
  process.stdout.write(`${JSON.parse(readFileSync(inProject('package.json'), 'utf8')).version}\n`)
  return true
}

/** A failure whose message is all that the user needs to see. */
export class StartFailure extends Error {}

/** Runs a script to completion. A `StartFailure` prints its message and exits with status 1. */
export async function runScript(main) {
  try {
    await main()
  } catch (error) {
    if (!(error instanceof StartFailure)) throw error
    say(error.message)
    process.exitCode = 1
  }
}
