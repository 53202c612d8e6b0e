import { readFileSync } from 'node:fs'
import { runCli } from '../../hosts/cli/run'
import { checkoutCommands } from '../checkout-commands'

/** A command's exit status, and the lines it wrote to stdout and stderr. */
export interface CliResult {
  status: number
  out: string[]
  err: string[]
}

/** Runs a command in this process, as `npm run cli -- …args` would. */
export async function answerOf(args: readonly string[], stop = new AbortController()): Promise<CliResult> {
  const out: string[] = []
  const err: string[] = []
  const io = { out: (line: string) => void out.push(line), err: (line: string) => void err.push(line) }
  return { status: await runCli(args, io, stop.signal, checkoutCommands), out, err }
}

export const manual = () =>
  readFileSync(new URL('../../../docs/reference/command-line.md', import.meta.url), 'utf8')

/** The top-level keys of a command's JSON output, as documented in the manual. */
export function documentedKeys(command: string): string[] {
  const [, line = ''] = new RegExp(`^\\| \`${command}\` \\| \`\\{(.*?)\\}\``, 'm').exec(manual()) ?? []
  return line.replace(/:(\[[^\]]*\]|\{[^}]*\})/g, '').match(/\w+/g) ?? []
}
