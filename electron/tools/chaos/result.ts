import type { ChaosViolation } from './checker'
import type { ChaosAttempt } from './history'
import type { ChaosOptions } from './options'
import type { Struck } from './strike'

/** The result of a chaos test. */
export interface ChaosResult {
  orders: number
  faults: number
  ambiguous: number
  oversold: number
  lost: number
  duplicated: number
  /** True if there was too little activity for the run to prove anything. */
  void: boolean
  ok: boolean
  /** The number of faults that hit an operation in progress. */
  met: number
  seconds: number
  revisions: number
  attempts: number
  seed: number
  nodes: number
  terminals: number
  mutant: string | undefined
  /** The reasons the run is void. */
  voidBecause: string[]
  struck: Record<string, number>
  outcomes: Record<string, number>
  /** What happened at Stripe. Undefined in a run without it. */
  stripe?: Record<string, number> | undefined
  violations: ChaosViolation[]
}

interface ChaosRunSummary
  extends Pick<ChaosResult, 'orders' | 'seconds' | 'revisions' | 'voidBecause' | 'violations' | 'stripe'> {
  struck: readonly Struck[]
  attempts: readonly ChaosAttempt[]
}

export function resultOf(
  { seed, nodes, terminals, mutant }: ChaosOptions,
  { struck, attempts, ...run }: ChaosRunSummary,
): ChaosResult {
  const { orders, seconds, revisions, violations, voidBecause } = run
  const counted = (kind: ChaosViolation['counts']) =>
    violations.filter(({ counts }) => counts === kind).length
  return {
    orders,
    stripe: run.stripe,
    faults: struck.length,
    ambiguous: attempts.filter(({ outcome }) => outcome === 'unknown').length,
    oversold: counted('oversold'),
    lost: counted('lost'),
    duplicated: counted('duplicated'),
    void: voidBecause.length > 0,
    ok: voidBecause.length === 0 && violations.length === 0,
    met: countMet(struck, attempts),
    seconds,
    revisions,
    attempts: attempts.length,
    seed,
    nodes,
    terminals,
    mutant,
    voidBecause,
    struck: tally(struck.map(({ name }) => name)),
    outcomes: tally(
      attempts.map(
        ({ operation, outcome, code }) => `${operation}: ${outcome === 'refused' ? code : outcome}`,
      ),
    ),
    violations,
  }
}

/** The number of faults that hit an operation in progress. */
export const countMet = (struck: readonly Struck[], attempts: readonly ChaosAttempt[]): number =>
  struck.filter(({ at }) => attempts.some(isUnderWay(at))).length

const isUnderWay =
  (at: number) =>
  ({ startedAt, endedAt }: ChaosAttempt) =>
    startedAt <= at && (endedAt === undefined ? startedAt + 1_000 : endedAt) >= at

function tally(names: readonly (string | undefined)[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const name of names) counts[name ?? ''] = (counts[name ?? ''] ?? 0) + 1
  return counts
}
