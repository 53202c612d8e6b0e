import type { ChaosAttempt } from '../history'
import { changeOf, type Effect, type Effects, stepOf } from './effects'
import type { ChaosViolation } from './world'

/*
 * Compares reported outcomes with the store. An acknowledged success must have taken effect exactly once, and a definite
 * failure must not have taken effect. Any other outcome can have taken effect at most once. Attempts at the same
 * operation are judged together, using the last result.
 */

/** The attempts at one operation, and the writes in which it took effect. */
interface AttemptGroup {
  id: string
  attempts: ChaosAttempt[]
  effects: readonly Effect[]
}

/** An acknowledged success, with the revision at which it took effect. */
export interface Acknowledged {
  attempt: ChaosAttempt
  /** When the operation was first attempted. */
  startedAt: number
  endedAt: number
  revision: number
}

export function judgeOutcomes(
  attempts: readonly ChaosAttempt[],
  effects: Effects,
): { violations: ChaosViolation[]; acknowledged: Acknowledged[] } {
  const violations: ChaosViolation[] = attempts
    .filter(({ outcome }) => outcome === 'broken')
    .map(({ operation, id, subject, code }) => ({
      rule: 'threw',
      counts: 'other',
      about: `${operation} ${id} (${nameOf(subject)}): ${code}`,
    }))
  const acknowledged: Acknowledged[] = []
  for (const matter of mattersOf(attempts, effects)) {
    const wrong = violationOf(matter)
    if (wrong) violations.push(wrong)
    const ok = matter.attempts.filter(isOk).sort((a, b) => (a.endedAt ?? 0) - (b.endedAt ?? 0))[0]
    const [effect] = matter.effects
    if (!ok || !effect) continue
    const startedAt = Math.min(...matter.attempts.map(askedAt))
    const about = `${ok.operation} ${matter.id} by ${ok.id}, done at ${effect.revision}`
    // Releasing a basket that has already expired succeeds without a write.
    if (ok.subject.does === 'close-basket') continue
    if (ok.operation !== 'drop' && effect.at < startedAt)
      violations.push({ rule: 'before-it-was-asked', counts: 'other', about })
    acknowledged.push({ attempt: ok, startedAt, endedAt: ok.endedAt ?? 0, revision: effect.revision })
  }
  const ordered = acknowledged.filter(each => !isEarlierMark(each, acknowledged))
  violations.push(...reopened(attempts, effects, ordered))
  return { violations, acknowledged: ordered }
}

/**
 * Dropping a place that has already been freed succeeds without a write, and returns the mark of an earlier change. Every
 * drop generates a new mark, so a mark that existed before the drop began must belong to another change.
 */
function isEarlierMark(
  { attempt, startedAt, revision }: Acknowledged,
  all: readonly Acknowledged[],
): boolean {
  const isBefore = (other: Acknowledged) => other.endedAt < startedAt && other.revision > revision
  return attempt.operation === 'drop' && all.some(isBefore)
}

const isOk = ({ outcome }: ChaosAttempt) => outcome === 'ok'

/** A recovered operation began before the restart. Any terminal may have completed it at any time since then. */
const askedAt = ({ operation, startedAt }: ChaosAttempt) =>
  operation === 'recover' ? Number.NEGATIVE_INFINITY : startedAt

function mattersOf(attempts: readonly ChaosAttempt[], effects: Effects): AttemptGroup[] {
  const matters = new Map<string, AttemptGroup>()
  const add = (id: string, attempt: ChaosAttempt, done: readonly Effect[] | undefined) => {
    const matter = matters.get(id) ?? { id, attempts: [], effects: done ?? [] }
    matter.attempts.push(attempt)
    matters.set(id, matter)
  }
  for (const attempt of attempts) {
    const { subject, stepId } = attempt
    if (subject.does === 'make-order')
      add(`order ${subject.orderId}`, attempt, effects.made.get(subject.orderId))
    else if (subject.does === 'change-order') {
      const change = changeOf(subject.orderId, subject.operationId)
      add(`operation ${change}`, attempt, effects.changed.get(change))
    } else if (subject.does === 'administer')
      add(`step ${subject.operationId}`, attempt, effects.administered.get(subject.operationId))
    else if (subject.does === 'drawer-step')
      add(`step ${subject.operationId}`, attempt, effects.keyed.get(subject.operationId))
    else if (subject.does === 'make-customer')
      add(`customer ${subject.username}`, attempt, effects.people.get(subject.username))
    else if (subject.does === 'open-basket')
      add(`basket ${subject.basketId}`, attempt, openedBy(effects, subject.basketId))
    else if (subject.does === 'close-basket')
      add(`end of basket ${subject.basketId}`, attempt, closedBy(effects, subject.basketId))
    else if (subject.does === 'change-basket' && stepId !== undefined) {
      // Only an acknowledged change reports its mark; the mark of a failed change is unknown here.
      const step = stepOf(subject.basketId, stepId)
      add(`step ${step}`, attempt, effects.stepped.get(step))
    }
  }
  return [...matters.values()]
}

/**
 * A terminal resends an unanswered request to open a basket, and the late copy may reopen the basket after it has ended.
 * The reopened basket's lease is no longer used or renewed, so the basket takes no seat from anyone and must be gone by
 * the end of the run.
 */
function openedBy(effects: Effects, basketId: string): readonly Effect[] {
  const opened = effects.opened.get(basketId) ?? []
  const closed = effects.closed.get(basketId) ?? []
  return closed.length >= opened.length ? opened.slice(0, 1) : opened
}

/** A basket can close once for each time that it was opened. */
function closedBy(effects: Effects, basketId: string): readonly Effect[] {
  const opened = effects.opened.get(basketId) ?? []
  const closed = effects.closed.get(basketId) ?? []
  return closed.length <= opened.length ? closed.slice(0, 1) : closed
}

/**
 * Checks that a basket stays closed once its release is acknowledged. If a request to open it may still arrive, the
 * terminal revokes the lease first. The exception is a lease shared with other customers' baskets, which is kept until
 * those baskets end.
 */
function reopened(
  attempts: readonly ChaosAttempt[],
  { opened }: Effects,
  acknowledged: readonly Acknowledged[],
): ChaosViolation[] {
  /** The observer may lag. A revision is definitely after `time` if it follows an operation that began after `time`. */
  const isAfter = (revision: number, time: number) =>
    acknowledged.some(other => other.startedAt > time && other.revision < revision)
  return attempts.flatMap(({ id, subject, outcome, endedAt }) => {
    if (subject.does !== 'close-basket' || outcome !== 'ok' || endedAt === undefined) return []
    const { basketId } = subject
    return (opened.get(basketId) ?? [])
      .filter(({ revision, leaseIsShared }) => !leaseIsShared && isAfter(revision, endedAt))
      .map(({ revision }) => ({
        rule: 'let-go-and-opened-again',
        counts: 'other' as const,
        revision,
        about: `basket ${basketId}, let go by ${id}`,
      }))
  })
}

function violationOf({ id, attempts, effects }: AttemptGroup): ChaosViolation | undefined {
  const told = attempts
    .map(({ id: by, operation, outcome, code }) => `${operation} by ${by}: ${code ?? outcome}`)
    .join(', ')
  const revisions = effects.map(({ revision }) => revision).join(', ')
  const about = `${id} (${told}; done at ${revisions || 'no revision'})`
  if (effects.length > 1) return { rule: 'done-twice', counts: 'duplicated', about }
  const [effect] = effects
  if (!effect)
    return attempts.some(isOk) ? { rule: 'acknowledged-and-lost', counts: 'lost', about } : undefined
  // After a refused release, the basket can still expire or be ended by a supervisor. A deleted key does not record who
  // deleted it.
  if (attempts.some(({ subject }) => subject.does === 'close-basket')) return undefined
  if (attempts.every(isRecoveredStep)) return undefined
  const last = lastWord(attempts)
  return last?.outcome === 'refused' ? { rule: 'told-no-and-done', counts: 'duplicated', about } : undefined
}

/**
 * A step that only recovery reports came from a background job, such as the one that cancels a performance. The job
 * repeats it under the same id until it is done, and those attempts are not recorded.
 */
const isRecoveredStep = ({ operation, subject }: ChaosAttempt) =>
  operation === 'recover' && subject.does === 'change-order'

/** The last attempt with a definite outcome. Undefined if an attempt with an unknown outcome overlaps or follows it. */
function lastWord(attempts: readonly ChaosAttempt[]): ChaosAttempt | undefined {
  const definite = attempts.filter(({ outcome }) => outcome === 'ok' || outcome === 'refused')
  const last = definite.reduce<ChaosAttempt | undefined>(
    (latest, each) => ((each.endedAt ?? 0) >= (latest?.endedAt ?? 0) ? each : latest),
    undefined,
  )
  const later = ({ outcome, startedAt, endedAt }: ChaosAttempt) =>
    outcome === 'unknown' && (endedAt === undefined ? startedAt : endedAt) > (last?.startedAt ?? 0)
  return attempts.some(later) ? undefined : last
}

const nameOf = (subject: ChaosAttempt['subject']) => Object.values(subject).join(' ')
const doneAt = ({ attempt: { operation, id, subject }, revision }: Acknowledged) =>
  `${operation} ${id} (${nameOf(subject)}) at ${revision}`

/** Checks real-time order: an operation that ended before another began has the lower revision. */
export function orderViolations(acknowledged: readonly Acknowledged[]): ChaosViolation[] {
  const byEnd = [...acknowledged].sort((a, b) => a.endedAt - b.endedAt)
  const byStart = [...acknowledged].sort((a, b) => a.startedAt - b.startedAt)
  const violations: ChaosViolation[] = []
  let ended = 0
  let newest: Acknowledged | undefined
  for (const each of byStart) {
    for (let next = byEnd[ended]; next && next.endedAt < each.startedAt; next = byEnd[++ended])
      if (next.revision > (newest?.revision ?? 0)) newest = next
    if (newest && newest.revision > each.revision)
      violations.push({
        rule: 'real-time-order',
        counts: 'other',
        about: `${doneAt(each)}, after ${doneAt(newest)}`,
      })
  }
  return violations
}
