import type { CliCommand, Invocation } from './command'

/* The exit status for an empty result, for scripts that opt in. Otherwise an empty result is valid and exits with 0. */

const nothingFound = 3

export const foundOptions = { 'fail-if-empty': { type: 'boolean' } } satisfies CliCommand['options']

export const foundHelp = `  --fail-if-empty    exits with ${nothingFound} instead of 0 when nothing is found`

/** @returns the exit status for these rows. Prints `sentence` if there are none. */
export function statusOfFound(
  rows: readonly unknown[],
  sentence: string | undefined,
  { flags, values, io }: Invocation,
): number {
  if (rows.length > 0) return 0
  if (sentence && !flags.json) io.err(sentence)
  return values['fail-if-empty'] ? nothingFound : 0
}
