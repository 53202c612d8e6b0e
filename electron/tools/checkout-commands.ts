import { type CliCommands, installedCommands } from '../hosts/cli/run'

/** A checkout has two more commands than an installed package. They are for developers and need the source code. */
export const checkoutCommands: CliCommands = {
  ...installedCommands,
  bench: {
    summary: 'measures performance against raw etcd operations',
    load: async () => (await import('./bench')).benchCommand,
  },
  campaign: {
    summary: 'runs a chaos test: sells while injecting faults, then checks the result',
    load: async () => (await import('./chaos')).chaosCommand,
  },
}
