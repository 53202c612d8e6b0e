import type { CliCommand } from '../../hosts/cli/command'
import { harnessHelp, harnessOptions, type Measurements, measure } from './harness'

/** The measurements of the core, each loaded on demand. Those of the screens are in `e2e/figures`. */
const benches: Measurements = {
  sale: {
    summary: 'orders a second of --clients terminals, beside bare clients with the same transactions',
    runs: 12,
    prepare: async setting => (await import('./sale')).prepareSales(setting, 'at-once', 16),
  },
  hold: {
    summary: 'the same for places that are held and then sold',
    runs: 12,
    prepare: async setting => (await import('./sale')).prepareSales(setting, 'held', 32),
  },
  slope: {
    summary: 'a sale after 50,000 orders, beside a sale after a hundredth of them',
    runs: 12,
    thisCheckoutOnly: true,
    prepare: async setting => (await import('./sale/slope')).prepareSlope(setting),
  },
  rush: {
    summary: 'an on-sale rush at the online shop, through Caddy, while a cashier sells',
    runs: 1,
    thisCheckoutOnly: true,
    prepare: async setting => (await import('./rush')).prepareRush(setting),
  },
  years: {
    summary: 'from the start to the sign-in, with 142,000 orders',
    runs: 5,
    prepare: async setting => (await import('./years/start')).prepareStart(setting),
  },
  checks: {
    summary: 'audit and check-figures, with 142,000 orders',
    runs: 1,
    prepare: async setting => (await import('./years/checks')).prepareChecks(setting),
  },
}

export const benchCommand: CliCommand = {
  usage: `${Object.keys(benches).join('|')} [--runs N] [--against FOLDER]`,
  help: `Measures the core on a cluster of its own.
${harnessHelp(benches)}
  --clients N        for sale and hold: how many terminals (16, 32); for rush: how many visitors (1000)
  --nodes N          for sale, hold, slope and rush: 1, 3 or 5 nodes (3)
  --tickets N        for rush: how many seats (1200)
  --kill             for rush: kills and restarts the shop’s till partway through`,
  options: {
    ...harnessOptions,
    clients: { type: 'string' },
    nodes: { type: 'string' },
    tickets: { type: 'string' },
    kill: { type: 'boolean' },
  },
  run: invocation => measure('bench', benches, invocation),
}
