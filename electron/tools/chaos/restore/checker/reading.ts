import { applied, isKind, parsed, type ChaosKeyspace } from '../../checker/world'
import type { ChaosAttempt, HistoryStep } from '../../history'
import type { Age } from '../history'

export type RestoredValue = Record<string, unknown>

export function worldAfter(steps: readonly HistoryStep[]): ChaosKeyspace {
  const world: ChaosKeyspace = new Map()
  for (const step of steps) applied(world, step)
  return world
}

/** The values that a revision put under keys of one kind. */
export const valuesIn = ({ changes }: HistoryStep, kind: string): RestoredValue[] =>
  changes.flatMap<RestoredValue>(({ key, value }) => (value && isKind(kind, key) && parsed(value)) || [])

export const keysOf = ({ changes }: HistoryStep): string =>
  changes.flatMap(({ key }) => (isKind('ledger', key) ? [] : key)).join(', ')

/** What waits for a person's decision. */
export const openIn = (world: ChaosKeyspace, kind: 'lost' | 'conflict'): RestoredValue[] =>
  [...world].flatMap(([key, { value }]) => (isKind(kind, key) && !value.settled ? [value] : []))

export const isReplay = ({ changes }: HistoryStep): boolean => changes.some(({ key }) => isKind('handed', key))

/** The revisions of an age up to the end of its first round. */
export function untilRecovered({ steps }: Age): HistoryStep[] {
  const end = steps.findIndex(step => valuesIn(step, 'era').some(({ outcome }) => outcome))
  return end < 0 ? steps : steps.slice(0, end + 1)
}

/**
 * The revisions of an age that the tills surely know: a whole sale was made after the observer had seen them. Of later
 * ones only an attempt's outcome tells, since their answers may have been cut off.
 */
export function confirmedIn(age: Age, attempts: readonly ChaosAttempt[]): HistoryStep[] {
  const lastSaleAt = attempts
    .filter(
      ({ subject, outcome, endedAt = 0 }) =>
        subject.does === 'make-order' && outcome === 'ok' && endedAt < age.endedAt,
    )
    .reduce((last, { startedAt }) => Math.max(last, startedAt), 0)
  return age.steps.filter(({ at }) => at < lastSaleAt)
}

/** What tills write for their own running. Every other lasting key must come back, whatever its kind declares. */
export const isUpkeep = (key: string): boolean =>
  /^(era|handed|recovered|stamp|terminal):|^config:erased$/.test(key)
