import type { ChaosResult } from './result'

/** One run of the full chaos test: its result, or why it was aborted. */
export type ChaosRunOutcome =
  | { held: true; result: ChaosResult }
  | { held: false; seed: number; nodes: number; problem: string }

/** The full chaos test's totals. Void runs are excluded, but a violation counts in any run. */
export interface Total {
  orders: number
  operations: number
  ambiguous: number
  faults: number
  met: number
  oversold: number
  lost: number
  duplicated: number
  /** Runs that finished and are not void. */
  counted: number
  /** Runs in which too little happened. Each is repeated with another seed. */
  voidRuns: number
  /** Runs that found a violation. */
  broken: number
  /** Runs that were aborted. */
  notHeld: number
  seconds: number
  void: boolean
  ok: boolean
}

const columns = [
  ...['seed', 'nodes', 'orders', 'operations', 'ambiguous', 'faults', 'met', 'oversold', 'lost'],
  ...['duplicated', 'says', 's'],
]
const line = (cells: readonly (string | number)[]) => `| ${cells.join(' | ')} |`

export const tableHead = [line(columns), `|${'---|'.repeat(columns.length)}`]

/** Formats a run as a Markdown table row. */
export function rowOf(run: ChaosRunOutcome): string {
  if (!run.held)
    return line([
      run.seed,
      run.nodes,
      ...Array(8).fill(''),
      `not held: ${run.problem.replaceAll('|', '¦')}`,
      '',
    ])
  const { seed, nodes, orders, attempts, ambiguous, faults, met, seconds } = run.result
  const { oversold, lost, duplicated } = run.result
  const counts = [orders, attempts, ambiguous, faults, met, oversold, lost, duplicated]
  return line([seed, nodes, ...counts, says(run.result), Math.round(seconds)])
}

const says = ({ ok, violations, voidBecause }: ChaosResult) =>
  violations.length > 0 ? '**broken**' : ok ? 'kept' : `void: ${voidBecause.join('; ')}`

/** @param wanted the minimum numbers of counted runs, orders and ambiguous operations */
export function totalOf(
  runs: readonly ChaosRunOutcome[],
  wanted: { runs: number; orders: number; ambiguous: number },
): Total {
  const results = runs.flatMap(run => (run.held ? [run.result] : []))
  const counted = results.filter(result => !result.void)
  const sum = (count: (result: ChaosResult) => number, of = counted) =>
    of.reduce((all, each) => all + count(each), 0)
  const [orders, ambiguous] = [sum(result => result.orders), sum(result => result.ambiguous)]
  const isVoid = counted.length < wanted.runs || orders < wanted.orders || ambiguous < wanted.ambiguous
  const broken = results.filter(({ violations }) => violations.length > 0).length
  return {
    orders,
    ambiguous,
    operations: sum(({ attempts }) => attempts),
    faults: sum(({ faults }) => faults),
    met: sum(({ met }) => met),
    oversold: sum(({ oversold }) => oversold, results),
    lost: sum(({ lost }) => lost, results),
    duplicated: sum(({ duplicated }) => duplicated, results),
    counted: counted.length,
    voidRuns: results.length - counted.length,
    notHeld: runs.length - results.length,
    seconds: sum(({ seconds }) => seconds, results),
    void: isVoid,
    broken,
    ok: !isVoid && broken === 0,
  }
}

/** The table's totals row, and a sentence about the runs and the machine. */
export function totalLines(total: Total, machine: string): string[] {
  const { orders, operations, ambiguous, faults, met, oversold, lost, duplicated } = total
  const counts = [orders, operations, ambiguous, faults, met, oversold, lost, duplicated]
  const verdict = total.broken > 0 ? '**broken**' : total.void ? '**void**' : '**kept**'
  const { counted, voidRuns, notHeld, seconds } = total
  return [
    line(['**all**', '', ...counts, verdict, Math.round(seconds)]),
    '',
    `${counted} runs count; ${voidRuns} were void and ${notHeld} could not be held, and were made again with another seed. ${machine}`,
  ]
}
