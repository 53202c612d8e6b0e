import type { CliCommand, Invocation } from './command'

/* Finding nothing is a right answer, so it ends with 0. A script that needs to tell asks for a status of its own. */

const nothingFound = 3

export const foundOptions = { 'fail-if-empty': { type: 'boolean' } } satisfies CliCommand['options']

export const foundHelp = `  --fail-if-empty    exits with ${nothingFound} instead of 0 when nothing is found`

/** @returns the exit status for these rows. If there are none, `sentence` tells a person so. */
export function statusOfFound(
  rows: readonly unknown[],
  sentence: string | undefined,
  { flags, values, io }: Invocation,
): number {
  if (rows.length > 0) return 0
  if (sentence && !flags.json) io.err(sentence)
  return values['fail-if-empty'] ? nothingFound : 0
}
