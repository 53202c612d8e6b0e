import { resolve } from 'node:path'
import { CommandFailure, type Invocation } from './command'

/** @returns the absolute path of the command's single file argument */
export function fileOf(command: string, { positionals }: Pick<Invocation, 'positionals'>): string {
  const [path, ...more] = positionals
  if (path === undefined || more.length > 0) throw new CommandFailure(`${command} takes one FILE.`, 2)
  return resolve(path)
}
