import { readRunning } from '../../../cluster/data-folder'
import { callAt } from '../../../platform/processes/control'
import type { TillOrders } from '../../../terminal/till-orders'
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

/** Connects to the application that is running with this data folder. */
export async function callTill(command: string, dataDir: string) {
  const { control } = (await readRunning(dataDir)) ?? {}
  if (!control)
    throw new CommandFailure(
      `The application is not running with ${dataDir}. Start it, then run ${command} again.`,
    )
  return callAt<TillOrders>(control)
}
