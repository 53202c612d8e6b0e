import { type CliCommand, CommandFailure, type Invocation } from '../../hosts/cli/command'
import { countOf } from '../bench/flags'
import { mayMakeNetworks } from '../testing/computers/network'
import { runChaosTest } from './chaos'
import { type DisasterName, disasters } from './disasters'
import { runDisaster } from './disasters/run'
import { runFull } from './full'
import { controlRow, huntEach, huntRow } from './hunt'
import { mutants } from './mutants'
import { canRunBeside, previousRelease } from './other-release'
import { restoreRun, wholeRun } from './profile'
import { reportLines } from './report'

/** `cli campaign`: makes sales while injecting faults, then checks the history. */
export const chaosCommand: CliCommand = {
  usage:
    '[--orders N] [--nodes 3|5] [--terminals N] [--seed N] [--beside COMMIT | --restore | --computers | --disaster NAME] [--mutant NAME] [--full]',
  help: `Terminals, each a process of its own, sell at random on real etcd nodes through a network that loses, cuts and
delays, while nodes and terminals are killed and frozen, the store is compacted, filled and taken apart. An observer
reads every revision; what was told is checked against it, and against the audit at the end. It uses clusters of its own.

  --orders N       how many orders are made at least (300)
  --nodes 3|5      how many nodes (3)
  --terminals N    how many terminals (4)
  --seed N         repeats what was drawn; the processes' timing is never the same (drawn)
  --beside COMMIT  every second terminal runs that commit, which is the previous release or a later one
  --restore        restores an older backup twice instead, while the tills also serve the API, send email and
                   erase customers
  --computers      runs the built application on three computers instead, which are network namespaces (root on Linux),
                   and lets them and their cables fail; --purchases N fills the venue first
  --disaster NAME  plays a disaster on such computers instead, or \`all\` in turn:
                   ${Object.keys(disasters).join(', ')}
  --mutant NAME    lets a wrong engine loose until it is caught, after the right one under the same faults;
                   \`list\` names them, \`all\` takes each in turn
  --full           20 seeds from --seed on (1), each on 3 and on 5 nodes: 40 runs of 250 orders by 8 terminals, 10,000
                   in all, as a table in markdown, in about an hour; --orders N is then for each run, as is
                   --terminals N. A run in which too little happened is made once more with another seed

With --json the last line is {"orders","faults","ambiguous","oversold","lost","duplicated","void","ok",…}.`,
  options: {
    orders: { type: 'string' },
    nodes: { type: 'string' },
    terminals: { type: 'string' },
    seed: { type: 'string' },
    beside: { type: 'string' },
    mutant: { type: 'string' },
    restore: { type: 'boolean' },
    computers: { type: 'boolean' },
    disaster: { type: 'string' },
    purchases: { type: 'string' },
    full: { type: 'boolean' },
  },

  async run(invocation) {
    const { flags, values, positionals, io, signal } = invocation
    if (positionals.length > 0)
      throw new CommandFailure(`campaign takes flags only, not "${positionals[0]}".`, 2)
    if (values.restore && (values.beside || values.mutant || values.full))
      throw new CommandFailure('--restore does not go with --beside, --mutant or --full.', 2)
    if (values.disaster !== undefined) return playDisasters(invocation)
    if (values.computers) return onComputers(invocation)
    if (values.purchases) throw new CommandFailure('--purchases can only be used with --computers.', 2)
    const mutant = mutantOf(values.mutant)
    if (mutant === 'list') {
      for (const [name, { breaks }] of Object.entries(mutants)) io.out(`${name.padEnd(26)}${breaks}`)
      return 0
    }
    if (mutant) return huntMutants(mutant === 'all' ? Object.keys(mutants) : [mutant], invocation)
    if (values.full) return runFull(invocation)
    const seed = countOf(values, 'seed', Math.floor(Math.random() * 1_000_000), 0)
    const beside = values.beside?.toString()
    if (beside !== undefined && !canRunBeside(beside))
      throw new CommandFailure(
        `--beside needs a commit of this repository from ${previousRelease.commit} on, not ${beside}.`,
        2,
      )
    const result = await runChaosTest({
      beside,
      ...(values.restore ? restoreRun : wholeRun),
      seed,
      signal,
      nodes: nodesOf(values),
      orders: countOf(values, 'orders', 300),
      terminals: countOf(values, 'terminals', 4, values.restore ? 2 : 1),
      onProgress: sentence => io.err(sentence),
    })
    if (flags.json) io.out(JSON.stringify(result))
    else for (const line of reportLines(result)) io.out(line)
    return result.ok ? 0 : 1
  },
}

function expectNetworks(what: string): void {
  if (!mayMakeNetworks()) throw new CommandFailure(`${what} needs root on Linux, and the program ip.`)
}

async function playDisasters({ values, flags, io, signal }: Invocation): Promise<number> {
  const other = Object.keys(chaosCommand.options).find(
    name => values[name] && !['disaster', 'seed'].includes(name),
  )
  if (other) throw new CommandFailure(`--disaster cannot be used with --${other}.`, 2)
  const all = Object.keys(disasters) as DisasterName[]
  const names = all.filter(name => values.disaster === name || values.disaster === 'all')
  if (names.length === 0) throw new CommandFailure(`--disaster must be all, or one of ${all.join(', ')}.`, 2)
  expectNetworks('--disaster')
  const seed = countOf(values, 'seed', Math.floor(Math.random() * 1_000_000), 0)
  const say = flags.json ? io.err : io.out
  const results = []
  for (const name of names) {
    const result = await runDisaster(name, { seed, signal, onProgress: sentence => io.err(sentence) })
    const {
      orders,
      conflicts,
      seconds,
      violations: [broken],
    } = result
    const outcome = broken
      ? `${broken.rule}: ${broken.about}`
      : `${orders} orders, ${conflicts} in conflict, none lost or duplicated.`
    say(`${name}, seed ${seed}, ${seconds} s: ${outcome}`)
    results.push(result)
  }
  const ok = results.every(({ violations }) => violations.length === 0)
  if (flags.json) io.out(JSON.stringify({ disasters: results, ok }))
  return ok ? 0 : 1
}

async function onComputers({ values, flags, io, signal }: Invocation): Promise<number> {
  const other = ['nodes', 'terminals', 'beside', 'mutant', 'restore', 'full'].find(name => values[name])
  if (other) throw new CommandFailure(`--computers does not go with --${other}.`, 2)
  expectNetworks('--computers')
  const { runOnComputers } = await import('./computers')
  const result = await runOnComputers({
    seed: countOf(values, 'seed', Math.floor(Math.random() * 1_000_000), 0),
    orders: countOf(values, 'orders', 300),
    purchases: countOf(values, 'purchases', 0, 0),
    signal,
    onProgress: sentence => io.err(sentence),
  })
  const { seed, orders, faults, lost, duplicated, seconds, saleMs, megabytes } = result
  const say = flags.json ? io.err : io.out
  for (const [name, each] of Object.entries(seconds))
    say(`${name.padEnd(40)}${each.toSorted((a, b) => a - b).join(', ')} s`)
  say(
    `A sale takes ${saleMs.direct.toFixed(1)} ms directly, and ${saleMs.forwarded.toFixed(1)} ms through the node agents.`,
  )
  say(
    `Seed ${seed}, ${megabytes} MB: ${orders} orders under ${faults} faults, ${lost} lost, ${duplicated} doubled.`,
  )
  if (flags.json) io.out(JSON.stringify(result))
  return result.ok ? 0 : 1
}

async function huntMutants(
  wanted: readonly string[],
  { values, flags, io, signal }: Invocation,
): Promise<number> {
  const names = mayMakeNetworks() ? wanted : wanted.filter(name => !mutants[name]?.disaster)
  if (names.length === 0) expectNetworks('This mutant')
  if (names.length < wanted.length)
    io.err('Skipping the mutants that need a disaster, and therefore root on Linux.')
  io.out('| mutant | caught in | by | s |')
  io.out('|---|---|---|---|')
  const { hunts, controls } = await huntEach(names, countOf(values, 'seed', 1, 0), {
    signal,
    onHunt: hunt => io.out(huntRow(hunt)),
    onControl: control => io.out(controlRow(control)),
  })
  const caught = hunts.filter(hunt => hunt.caught).length
  const kept = controls.every(control => control.kept)
  if (flags.json) io.out(JSON.stringify({ mutants: hunts.length, caught, kept, hunts, controls }))
  return kept && caught === hunts.length ? 0 : 1
}

function mutantOf(value: string | boolean | undefined): string | undefined {
  if (typeof value !== 'string') return undefined
  if (value === 'list' || value === 'all' || Object.hasOwn(mutants, value)) return value
  throw new CommandFailure(`There is no mutant ${value}. There are ${Object.keys(mutants).join(', ')}.`, 2)
}

function nodesOf(values: Invocation['values']): 3 | 5 {
  const nodes = countOf(values, 'nodes', 3)
  if (nodes !== 3 && nodes !== 5) throw new CommandFailure('--nodes wants 3 or 5.', 2)
  return nodes
}
