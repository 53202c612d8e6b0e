import type { ChaosAttempt, HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

interface ChaosPassage {
  scanId: string
  isAlone?: boolean
  despite?: string
}

const passagesAt = (world: ChaosKeyspace, key: string) =>
  (isKind('entry', key) ? (world.get(key)?.value.passages ?? []) : []) as ChaosPassage[]
const notIn = (others: ChaosPassage[]) => (one: ChaosPassage) =>
  others.every(({ scanId }) => scanId !== one.scanId)

/** Entries are append-only. Nobody leaves during a chaos test, so a second admission needs an override or an offline door. */
export function entryViolations(
  { revision, changes }: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  return changes.flatMap(({ key }) => {
    const [was, is] = [passagesAt(before, key), passagesAt(after, key)]
    const say =
      (rule: string, counts: ChaosViolation['counts']) =>
      ({ scanId }: ChaosPassage): ChaosViolation => ({ rule, counts, revision, about: `${key}: ${scanId}` })
    const seconds = was.length > 0 ? is.filter(notIn(was)) : []
    return [
      ...was.filter(notIn(is)).map(say('passage-forgotten', 'lost')),
      ...seconds.filter(({ isAlone, despite }) => !isAlone && !despite).map(say('in-twice', 'duplicated')),
    ]
  })
}

/** Checks that, at the end, every admission is recorded once and no rejected scan is recorded. */
export function admissionViolations(
  attempts: readonly ChaosAttempt[],
  world: ChaosKeyspace,
): ChaosViolation[] {
  const recorded = [...world.keys()].flatMap(key => passagesAt(world, key))
  return attempts.flatMap(({ id, subject, outcome, stepId: result }): ChaosViolation[] => {
    if (subject.does !== 'admit') return []
    const times = recorded.filter(({ scanId }) => scanId === subject.scanId).length
    const about = `scan ${subject.scanId} by ${id}: ${result ?? outcome}, recorded ${times} times`
    if (result === 'admitted' && times === 0) return [{ rule: 'in-and-not-recorded', counts: 'lost', about }]
    const most = result === 'admitted' || outcome === 'unknown' ? 1 : 0
    return times > most ? [{ rule: 'recorded-too-often', counts: 'duplicated', about }] : []
  })
}
