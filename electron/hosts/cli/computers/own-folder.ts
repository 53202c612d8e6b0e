import { CommandFailure, type Invocation } from '../command'

/** @returns the data folder, for a command that applies to this computer and takes only flags */
export function ownFolder(command: string, { flags, positionals }: Invocation): string {
  if (positionals.length > 0)
    throw new CommandFailure(`${command} takes only flags, not "${positionals[0]}".`, 2)
  if (flags.endpoints.length > 0)
    throw new CommandFailure(
      `${command} works on this computer's data folder and cannot be used with --endpoints.`,
      2,
    )
  return flags.dataDir
}
