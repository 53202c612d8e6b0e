import { type CliCommand, CommandFailure } from '../../hosts/cli/command'

/** The benchmarks that `cli bench` can run, each loaded on demand. */
const benches: Record<string, { summary: string; load(): Promise<CliCommand['run']> }> = {
  sale: {
    summary: 'committed orders a second of terminals, beside the same transactions',
    load: async () => (await import('./sale')).benchSale,
  },
  hold: {
    summary: 'of the same, places that are held and then sold',
    load: async () => (await import('./sale/hold')).benchHold,
  },
  best: {
    summary: 'the best two seats at every terminal, beside any two',
    load: async () => (await import('./best')).benchBest,
  },
  slope: {
    summary: 'a commit after a hundredth, a tenth and all of --sold orders, on three clusters in turns',
    load: async () => (await import('./slope')).benchSlope,
  },
  report: {
    summary: 'revenue by type of event from the reporting copy, beside adding up the orders’ keys',
    load: async () => (await import('./report')).benchReport,
  },
  door: {
    summary: 'a door’s time for a verdict; then doors scan every ticket twice while nodes and links die',
    load: async () => (await import('./door')).benchDoor,
  },
  rush: {
    summary: 'an on-sale rush at the online shop, through Caddy, while a cashier sells',
    load: async () => (await import('./rush')).benchRush,
  },
  start: {
    summary: 'a second npm start to a counter that answers, beside bare etcd and a bare page',
    load: async () => (await import('./start')).benchStart,
  },
  years: {
    summary: 'from the start to the first sale, in a new venue and in venues with up to --sold past orders',
    load: async () => (await import('./years')).benchYears,
  },
  beside: {
    summary:
      'a sale during a backup, an integrity check, an audit, a new copy for reports and upkeep, with --sold past orders',
    load: async () => (await import('./years/beside')).benchBeside,
  },
  cancel: {
    summary: 'how long it takes to cancel a night with 800 orders',
    load: async () => (await import('./cancel')).benchCancel,
  },
  'move-in': {
    summary: 'how long an import of 10,000 and of 100,000 customers takes, while the till sells',
    load: async () => (await import('./move-in')).benchMoveIn,
  },
  import: {
    summary: 'populate, beside one put after another',
    load: async () => (await import('./import')).benchImport,
  },
}

export const benchCommand: CliCommand = {
  usage: `${Object.keys(benches).join('|')} [--clients N] [--pairs N] [--nodes N] [--sold N]`,
  help: `Measures one thing beside the raw operation of etcd, on a cluster of its own: the median of interleaved pairs
and its 95 % interval.

${Object.entries(benches)
  .map(([name, { summary }]) => `  ${name.padEnd(12)}${summary}`)
  .join('\n')}

  --clients N        how many at once, where that can be chosen
  --pairs N          how many pairs, at least 12 for a figure to be quoted (12); for years and beside: how many rounds (5, 3)
  --nodes N          how many nodes, where that can be chosen: 1, 3 or 5 (3)
  --sold N           for slope and years: how many orders the fullest cluster has (500000); for report and beside: how many there are (100000, 142000)
  --tickets N        for report: over how many tickets each is read (5000000); for door: how many are sold (10000); for rush: how many seats (1200)
  --kill             for rush: kill and restart the shop’s till partway through`,
  options: {
    clients: { type: 'string' },
    pairs: { type: 'string' },
    nodes: { type: 'string' },
    sold: { type: 'string' },
    tickets: { type: 'string' },
    kill: { type: 'boolean' },
  },

  async run(invocation) {
    const [name, ...more] = invocation.positionals
    const bench = name !== undefined && Object.hasOwn(benches, name) ? benches[name] : undefined
    if (!bench || more.length > 0)
      throw new CommandFailure(`bench takes one of ${Object.keys(benches).join(', ')}.`, 2)
    return (await bench.load())(invocation)
  },
}
