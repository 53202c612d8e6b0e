import { runChaosTest } from './chaos'
import { runDisaster } from './disasters/run'
import { mutants } from './mutants'
import type { ChaosOptions } from './options'

/** The default chaos test settings for a mutant, just large enough to expose it. */
const hunting = {
  orders: 60,
  nodes: 3,
  terminals: 3,
  leastMs: 12_000,
  leastFaults: 0,
  mostMs: 45_000,
  leastAmbiguous: 0,
  leastMet: 0,
  faults: [
    ...['messages late', 'answers lost', 'answers delayed', 'connections cut', 'lease ended'],
    ...['terminal killed in bad weather', 'leader frozen', 'compacted past every cursor'],
  ],
} satisfies Omit<ChaosOptions, 'seed'>

/** The maximum number of runs before a mutant is reported as not caught. */
const tries = 3

/** The result of hunting a mutant, including the violations that exposed it. */
export interface Hunt {
  mutant: string
  caught: boolean
  /** The number of runs needed. */
  runs: number
  seed: number
  seconds: number
  /** The number of violations of each rule. */
  rules: Record<string, number>
}

/** One run under the conditions that expose this mutant, with the correct engine unless `options` names a mutant. */
function runFor(name: string, options: Pick<ChaosOptions, 'seed'> & Partial<ChaosOptions>) {
  const { disaster, hunting: own } = mutants[name] ?? {}
  return disaster ? runDisaster(disaster.name, options) : runChaosTest({ ...hunting, ...own, ...options })
}

/** Runs the chaos test with a mutant until it is caught, at most `tries` times. */
export async function hunt(
  mutant: string,
  seed: number,
  options: Pick<ChaosOptions, 'signal' | 'onProgress'> & Partial<ChaosOptions> = {},
): Promise<Hunt> {
  const began = performance.now()
  for (let runs = 1; ; runs++) {
    const result = await runFor(mutant, { ...options, mutant, seed: seed + runs - 1 })
    const caught = result.violations.length > 0
    if (!caught && runs < tries) continue
    const seconds = Math.round((performance.now() - began) / 1_000)
    return { mutant, caught, runs, seed: result.seed, seconds, rules: rulesOf(result) }
  }
}

/** A control run, which uses the correct engine with the mutants' settings. If it fails, catching the mutants proves nothing. */
export interface Control {
  /** The mutants that run with these settings. */
  mutants: string[]
  kept: boolean
  seconds: number
  rules: Record<string, number>
}

/** Hunts each mutant in turn, after a control run of the correct engine under the same schedule. */
export async function huntEach(
  hunted: readonly string[],
  seed: number,
  options: Pick<ChaosOptions, 'signal'> & { onHunt(hunt: Hunt): void; onControl(control: Control): void },
): Promise<{ hunts: Hunt[]; controls: Control[] }> {
  const { signal, onHunt, onControl } = options
  const hunts: Hunt[] = []
  const controls: Control[] = []
  const scheduleOf = (name: string) => mutants[name]?.disaster?.name ?? mutants[name]?.hunting
  for (const schedule of new Set(hunted.map(scheduleOf))) {
    const names = hunted.filter(name => scheduleOf(name) === schedule)
    const result = await runFor(names[0] ?? '', { seed, signal })
    const { violations, seconds } = result
    const control = { mutants: names, kept: violations.length === 0, seconds, rules: rulesOf(result) }
    controls.push(control)
    onControl(control)
    for (const name of names) {
      const done = await hunt(name, seed, { signal })
      hunts.push(done)
      onHunt(done)
    }
  }
  return { hunts, controls }
}

function rulesOf({ violations }: { violations: readonly { rule: string }[] }): Record<string, number> {
  const rules: Record<string, number> = {}
  for (const { rule } of violations) rules[rule] = (rules[rule] ?? 0) + 1
  return rules
}

/** Formats a mutant's result as a Markdown table row. */
export function huntRow({ mutant, caught, runs, seconds, rules }: Hunt): string {
  return `| ${mutant} | ${caught ? `run ${runs}` : '**not caught**'} | ${told(rules)} | ${seconds} |`
}

/** Formats a control run as a row of the same table. */
export function controlRow({ kept, seconds, rules }: Control): string {
  return `| *the right engine, as those below* | ${kept ? 'kept' : '**broken**'} | ${told(rules)} | ${Math.round(seconds)} |`
}

const told = (rules: Record<string, number>) =>
  Object.entries(rules)
    .sort(([, a], [, b]) => b - a)
    .slice(0, 4)
    .map(([rule, count]) => `${rule} × ${count}`)
    .join(', ')
