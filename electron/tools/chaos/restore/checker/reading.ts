import { applied, type ChaosKeyspace, isKind, parsed } from '../../checker/world'
import type { ChaosAttempt, HistoryStep } from '../../history'
import type { Age } from '../history'

export type RestoredValue = Record<string, unknown>

export function worldAfter(steps: readonly HistoryStep[]): ChaosKeyspace {
  const world: ChaosKeyspace = new Map()
  for (const step of steps) applied(world, step)
  return world
}

/** The values that a revision wrote to keys of one kind. */
export const valuesIn = ({ changes }: HistoryStep, kind: string): RestoredValue[] =>
  changes.flatMap<RestoredValue>(({ key, value }) => (value && isKind(kind, key) && parsed(value)) || [])

export const keysOf = ({ changes }: HistoryStep): string =>
  changes.flatMap(({ key }) => (isKind('ledger', key) ? [] : key)).join(', ')

/** The lost sales or conflicts that are awaiting a manual decision. */
export const openIn = (world: ChaosKeyspace, kind: 'lost' | 'conflict'): RestoredValue[] =>
  [...world].flatMap(([key, { value }]) => (isKind(kind, key) && !value.settled ? [value] : []))

export const isReplay = ({ changes }: HistoryStep): boolean =>
  changes.some(({ key }) => isKind('handed', key))

/** The revisions of a restore epoch up to the end of its first recovery round. */
export function untilRecovered({ steps }: Age): HistoryStep[] {
  const end = steps.findIndex(step => valuesIn(step, 'era').some(({ outcome }) => outcome))
  return end < 0 ? steps : steps.slice(0, end + 1)
}

/**
 * The revisions of a restore epoch that the tills are certain to have, because an entire sale took place after the
 * observer saw those revisions. For later revisions, the response may have been lost, so only the attempt's outcome is
 * reliable.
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

/**
 * Whether a key holds the tills' housekeeping data. All other persistent keys must be recovered, regardless of how their
 * kind is declared.
 */
export const isUpkeep = (key: string): boolean =>
  /^(era|handed|recovered|stamp|terminal):|^config:(erased|date|stripe-status)$/.test(key)
