import { existsSync } from 'node:fs'
import { loadavg } from 'node:os'
import { join, resolve } from 'node:path'
import { CommandFailure, type Invocation } from '../../hosts/cli/command'
import type { FlagDefinitions } from '../../hosts/launch/options'
import { Running } from '../../terminal/running'
import { countOf } from './flags'
import { type Estimate, estimate } from './statistics'

/** One number from one run. `what` identifies it across runs and checkouts. */
export interface Figure {
  what: string
  seen: number
  unit: string
  /** Set for a rate. Other figures are costs, for which less is better. */
  moreIsBetter?: true
}

export interface Setting extends Pick<Invocation, 'values' | 'signal'> {
  /** The folder of the checkout to measure. */
  checkout: string
  /** Closed after the last run. */
  running: Running
  /** Reports progress. */
  say(line: string): void
}

export type Run = () => Promise<Figure[]>

export interface Measurement {
  summary: string
  /** The number of runs unless `--runs` is given. */
  runs: number
  /** Set if the measurement cannot drive another checkout. */
  thisCheckoutOnly?: true
  /** Sets up and warms up whatever the runs share. */
  prepare(setting: Setting): Promise<Run>
}

export type Measurements = Record<string, Measurement>

/** One figure over all runs. */
export interface Result extends Estimate {
  what: string
  unit: string
  against?: Estimate
  /** How many times better this checkout is than the other. It is estimated from the factor of each pair of runs. */
  factor?: Estimate
}

export const thisCheckout = join(import.meta.dirname, '../../..')

export const harnessOptions = {
  runs: { type: 'string' },
  against: { type: 'string' },
  orders: { type: 'string' },
} satisfies FlagDefinitions

export function harnessHelp(measurements: Measurements): string {
  const rows = Object.entries(measurements).map(
    ([name, { summary, runs }]) => `  ${name.padEnd(12)}${summary} (${runs})`,
  )
  return `Prints the median of each figure with its 95 % interval, or with its range if there are fewer than six runs.

${rows.join('\n')}

  --runs N           how many runs (the default is in brackets above)
  --against FOLDER   alternates with another built checkout, and prints a factor, which is above 1 if this one is better
  --orders N         how many past orders the venue has, where it has any`
}

/** Runs the measurement that the command line names, and prints its figures. @returns the exit status */
export async function measure(
  command: string,
  measurements: Measurements,
  { values, positionals, io, signal }: Omit<Invocation, 'flags'>,
): Promise<number> {
  const [name = '', ...more] = positionals
  const measurement = Object.hasOwn(measurements, name) ? measurements[name] : undefined
  if (!measurement || more.length > 0)
    throw new CommandFailure(`${command} takes one of ${Object.keys(measurements).join(', ')}.`, 2)
  const runs = countOf(values, 'runs', measurement.runs)
  const against = typeof values.against === 'string' ? resolve(values.against) : undefined
  if (against && measurement.thisCheckoutOnly)
    throw new CommandFailure(`${command} ${name} cannot be run against another checkout.`, 2)
  if (against && !existsSync(commandOf(against)))
    throw new CommandFailure(`${against} is not a built checkout.`, 2)

  const running = new Running()
  try {
    const sides: Run[] = []
    for (const checkout of against ? [thisCheckout, against] : [thisCheckout])
      sides.push(await measurement.prepare({ checkout, values, signal, running, say: io.err }))
    const loads: number[] = []
    const [ours = [], theirs] = await inTurns(sides, runs, run => {
      if (signal.aborted) throw new CommandFailure('The measurement was interrupted.')
      loads.push(Number(loadavg()[0]?.toFixed(1)))
      io.err(`Run ${run} of ${runs} is done, at a load of ${loads.at(-1)}`)
    })
    const [figures, load] = [resultsOf(ours, theirs), estimate(loads).median]
    if (values.json) io.out(JSON.stringify({ name, runs, load, against, figures }))
    else {
      io.out(`${command} ${name}${against ? `, against ${against}` : ''}. Runs: ${runs}. Load: ${load}.`)
      for (const figure of figures) io.out(inWords(figure))
    }
    return 0
  } finally {
    await running.close()
  }
}

/** The script of a checkout's built command. */
export const commandOf = (checkout: string) => join(checkout, 'out', 'main', 'command.js')

/**
 * Runs each side `count` times. The order is reversed in every other round, so that no side always has the warmer machine.
 * @returns each side's results
 */
export async function inTurns<T>(
  sides: readonly (() => Promise<T>)[],
  count: number,
  afterRound?: (round: number) => void,
): Promise<T[][]> {
  const turns = sides.map(run => ({ run, results: [] as T[] }))
  for (let round = 1; round <= count; round++) {
    for (const { run, results } of round % 2 ? turns : turns.toReversed()) results.push(await run())
    afterRound?.(round)
  }
  return turns.map(({ results }) => results)
}

/** Summarises the runs of this checkout. A figure gets a factor if the other checkout has it too. */
export function resultsOf(ours: readonly Figure[][], theirs: readonly Figure[][] = []): Result[] {
  return (ours[0] ?? []).map(({ what, unit, moreIsBetter }) => {
    const seenIn = (runs: readonly Figure[][]) =>
      runs.flatMap(figures => figures.find(figure => figure.what === what)?.seen ?? [])
    const [here, there] = [seenIn(ours), seenIn(theirs)]
    if (there.length !== here.length) return { what, unit, ...estimate(here) }
    const factors = here.map((seen, run) => (seen / (there[run] ?? Number.NaN)) ** (moreIsBetter ? 1 : -1))
    // A figure of zero has no factor.
    const factor = factors.every(Number.isFinite) && { factor: estimate(factors) }
    return { what, unit, ...estimate(here), against: estimate(there), ...factor }
  })
}

function inWords({ what, unit, against, factor, ...ours }: Result): string {
  const shown = ({ median, low, high }: Estimate, after: string) =>
    `${median} ${after}`.trim() + (low < high ? ` [${low} to ${high}]` : '')
  const comparison =
    against && `against ${shown(against, unit)}${factor ? `: factor ${shown(factor, '')}` : ''}`
  return `${what.padEnd(60)} ${shown(ours, unit).padEnd(30)} ${comparison ?? ''}`.trimEnd()
}
