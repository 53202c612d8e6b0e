import { type CliCommands, installedCommands } from '../hosts/cli/run'

/** The tills that these tools start must not broadcast on the developer's network. */
function offNetwork<Command>(command: Command): Command {
  process.env.TICKETCD_DISCOVERY = 'off'
  return command
}

/** A checkout has two more commands than an installed package. They are for developers and need the source code. */
export const checkoutCommands: CliCommands = {
  ...installedCommands,
  bench: {
    summary: 'measures performance, alone or against another checkout',
    load: async () => offNetwork((await import('./bench')).benchCommand),
  },
  campaign: {
    summary: 'runs a chaos test: sells while injecting faults, then checks the result',
    load: async () => offNetwork((await import('./chaos')).chaosCommand),
  },
}
