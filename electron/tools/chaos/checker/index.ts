import type { ChaosHistory, ReplicaSnapshot } from '../history'
import { Cancelled } from './cancelled'
import { Cash } from './cash'
import { codeViolations } from './codes'
import { noEffects, noteEffects } from './effects'
import { Ends } from './ends'
import { admissionViolations, entryViolations } from './entries'
import { lentViolations } from './lent'
import { Places } from './orders'
import { postponementViolations, rebookingViolations } from './other-dates'
import { judgeOutcomes, orderViolations } from './outcomes'
import { planViolations } from './plans'
import { priceViolations } from './prices'
import { slotViolations } from './slots'
import { trailOf } from './trail'
import { WaitingLine } from './waiting'
import { applied, type ChaosKeyspace, type ChaosViolation, isKind } from './world'

export type { ChaosViolation } from './world'

/** How many violations get a trail. Later violations mostly have the same cause as the first few. */
const toldWithTrail = 20

/** The result of checking a history. */
export interface ChaosVerdict {
  /** How many orders were created. */
  orders: number
  /** Attempts with no reported outcome. */
  ambiguous: number
  violations: ChaosViolation[]
}

/** Checks a whole history against the design's guarantees, using only the history. */
export function check(history: ChaosHistory): ChaosVerdict {
  const { attempts, steps } = history
  const effects = noEffects()
  const places = new Places()
  const ends = new Ends()
  const waiting = new WaitingLine()
  const cancelled = new Cancelled()
  const cash = new Cash()
  const violations: ChaosViolation[] = []
  const before: ChaosKeyspace = new Map()
  const after: ChaosKeyspace = new Map()
  for (const step of steps) {
    applied(after, step)
    violations.push(
      ...slotViolations(step, before, after),
      ...lentViolations(step, before, after),
      ...places.violations(step, before, after),
      ...priceViolations(step, before, after),
      ...planViolations(step, before, after),
      ...codeViolations(step, before, after),
      ...entryViolations(step, before, after),
      ...postponementViolations(step, before, after),
      ...ends.violations(step, after),
      ...waiting.violations(step, before, after),
      ...cancelled.violations(step, after),
      ...cash.violations(step, before, after),
    )
    noteEffects(effects, step, before, after)
    applied(before, step)
  }
  const { violations: outcomes, acknowledged } = judgeOutcomes(attempts, effects)
  violations.push(
    ...outcomes,
    ...orderViolations(acknowledged),
    ...cash.toldViolations(attempts),
    ...admissionViolations(attempts, after),
    ...rebookingViolations(attempts, after),
    ...forgottenViolations(history),
    ...endViolations(history, after),
  )
  violations.forEach((violation, n) => {
    if (n < toldWithTrail) violation.trail = trailOf(violation.about, history)
  })
  return {
    orders: effects.made.size,
    ambiguous: attempts.filter(({ outcome }) => outcome === 'unknown').length,
    violations,
  }
}

/**
 * Every observed revision was confirmed, so the store must keep it. A sale that disappears counts as lost if it was
 * acknowledged to a till.
 */
function forgottenViolations({ forgotten }: ChaosHistory): ChaosViolation[] {
  return forgotten
    .filter(({ changes }) => changes.length > 0)
    .map(({ revision, changes }) => ({
      rule: 'confirmed-and-gone',
      counts: 'other',
      revision,
      about: `${changes.map(({ key }) => key).join(', ')}: confirmed, and not there any more`,
    }))
}

/** At the end, the observer, the store and every terminal's view must agree. */
function endViolations(history: ChaosHistory, world: ChaosKeyspace): ChaosViolation[] {
  const other = (rule: string, about: string): ChaosViolation => ({ rule, counts: 'other', about })
  const seen = new Map<string, string>()
  for (const { changes } of history.steps)
    for (const { key, value } of changes)
      if (value === undefined) seen.delete(key)
      else seen.set(key, value)
  const keys = new Set([...seen.keys(), ...history.finally.keys()])
  const witness = [...keys].filter(key => seen.get(key) !== history.finally.get(key))
  const revision = history.steps.at(-1)?.revision ?? 0
  return [
    ...witness.map(key =>
      other('witness-differs', `${key}: seen ${seen.get(key)}, and it is ${history.finally.get(key)}`),
    ),
    ...history.pictures.flatMap(picture => pictureViolations(picture, world, revision)),
  ]
}

function pictureViolations(
  picture: ReplicaSnapshot,
  world: ChaosKeyspace,
  revision: number,
): ChaosViolation[] {
  const { terminalId } = picture
  const say = (about: string): ChaosViolation => ({
    rule: 'replica-differs',
    counts: 'other',
    about: `${terminalId}: ${about}`,
  })
  if (picture.revision < revision) return [say(`is at ${picture.revision}, the store at ${revision}`)]
  const claims = new Map<string, string>()
  const baskets = new Map<string, number>()
  for (const [key, { value, revision: at }] of world) {
    if (isKind('claim', key)) claims.set(key, String(value.state).charAt(0))
    if (isKind('basket', key)) baskets.set(key, at)
  }
  return [...differences(picture.claims, claims), ...differences(picture.baskets, baskets)].map(say)
}

function differences<T>(shown: ReadonlyMap<string, T>, stored: ReadonlyMap<string, T>): string[] {
  return [...new Set([...shown.keys(), ...stored.keys()])]
    .filter(key => shown.get(key) !== stored.get(key))
    .map(key => `${key} is shown as ${shown.get(key) ?? 'absent'} and is ${stored.get(key) ?? 'absent'}`)
}
