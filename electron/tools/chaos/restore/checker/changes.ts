import { isDeepStrictEqual } from 'node:util'
import { operationsOf } from '../../checker/effects'
import { type ChaosKeyspace, type ChaosViolation, isKind } from '../../checker/world'
import type { HistoryStep, HistoryWrite } from '../../history'
import type { Age } from '../history'
import {
  isReplay,
  isUpkeep,
  keysOf,
  openIn,
  type RestoredValue,
  untilRecovered,
  valuesIn,
  worldAfter,
} from './reading'

/** `recordless` means that the change was recovered, but its audit record no longer fitted into the till's audit trail. */
type ChangeOutcome = 'there' | 'recordless' | 'open' | 'gone'

/** @returns a function that reports what became of an earlier audited revision in this restore epoch */
export function fatesIn({ steps }: Age): (step: HistoryStep) => ChangeOutcome {
  const world = worldAfter(steps)
  const textOf = ({ key, value }: HistoryWrite) => `${key} ${value}`
  const written = new Set(steps.flatMap(({ changes }) => changes.map(textOf)))
  const revisionOf = ({ changeId }: RestoredValue) => Number(String(changeId).split('.')[1])
  const conflicts = openIn(world, 'conflict').map(revisionOf)
  const redone = steps
    .flatMap(step => valuesIn(step, 'conflict'))
    .filter(({ settled }) => (settled as RestoredValue | undefined)?.broughtBack)
    .map(revisionOf)
  const lost = openIn(world, 'lost').map(({ order }) => order as RestoredValue | undefined)
  const erased = [...world.values()].flatMap(({ value }) =>
    value.erasedAt ? String(value.username ?? value.orderId) : [],
  )
  const isBack = (write: HistoryWrite) =>
    written.has(textOf(write)) || erased.some(id => textOf(write).includes(id))
  const storedAs = (order: RestoredValue) => world.get(`order:${order.orderId}`)?.value

  const backup = new Set(steps[0]?.changes.map(textOf))
  // An order has one payment link at a time, so whatever a till did to it after the restore is newer than a late journal.
  const changedLinks = new Set(
    steps
      .slice(1)
      .flatMap(step => (isReplay(step) ? [] : step.changes))
      .flatMap(({ key }) => (isKind('payment-request', key) ? key : [])),
  )

  return step => {
    if (step.changes.some(write => isKind('audit', write.key) && backup.has(textOf(write)))) return 'there'
    if (conflicts.includes(step.revision)) return 'open'
    if (redone.includes(step.revision)) return 'recordless'
    const orders = valuesIn(step, 'order')
    if (orders.length > 0) {
      if (orders.every(order => include([storedAs(order)], order))) return 'there'
      // A cancellation that resumes after the restore repeats its own step, while the earlier steps are listed as lost.
      return orders.every(order => include([storedAs(order), ...lost], order)) ? 'open' : 'gone'
    }
    const lasting = step.changes.filter(({ key, value, leaseId }) => value && !leaseId && !isUpkeep(key))
    const missing = lasting.filter(write => !isBack(write) && !changedLinks.has(write.key))
    const isRecorded = step.changes.some(write => isKind('audit', write.key) && isBack(write))
    // A late drawer step is merged with the number series and with the safe's current shift.
    const isMerged = ({ key }: HistoryWrite) =>
      isRecorded && /^(series:|drawer:0+$|movement:)/.test(key) && world.has(key)
    if (missing.every(isMerged)) return 'there'
    return missing.every(({ key }) => /^(audit|ledger|step):/.test(key)) ? 'recordless' : 'gone'
  }
}

/** Whether `later` contains versions of this order that together include all of its steps. */
function include(later: readonly (RestoredValue | undefined)[], order: RestoredValue): boolean {
  const same = later.filter(one => one?.orderId === order.orderId && one?.status !== 'abandoned')
  const steps = same.flatMap(operationsOf)
  return same.length > 0 && operationsOf(order).every(id => steps.includes(id))
}

export const hasRecord = ({ changes }: HistoryStep): boolean =>
  changes.some(({ key }) => isKind('audit', key))

/** Every confirmed change must be either present or listed as unresolved. */
export function goneViolations(confirmed: readonly HistoryStep[], next: Age): ChaosViolation[] {
  const fateOf = fatesIn(next)
  return confirmed
    .slice(1)
    .filter(step => hasRecord(step) && fateOf(step) === 'gone')
    .map(step => ({
      rule: 'gone-and-not-named',
      counts: 'lost',
      revision: step.revision,
      about: `${valuesIn(step, 'audit')[0]?.action}: ${keysOf(step)}`,
    }))
}

const names = ['customerName', 'customerPhone', 'note']
const shown = (value: unknown) => JSON.stringify(value)?.slice(0, 200) ?? 'absent'

/** With all tills online, the replay must reproduce the confirmed state exactly and leave no conflicts. */
export function exactViolations(confirmed: readonly HistoryStep[], before: Age, next: Age): ChaosViolation[] {
  const [was, is] = [worldAfter(confirmed), worldAfter(untilRecovered(next))]
  const lastSeen = before.steps.at(-1)?.revision ?? 0
  const isUnseen = ({ key }: HistoryWrite) => isKind('recovered', key) && Number(key.split('.')[1]) > lastSeen
  const later = [
    ...before.steps.slice(confirmed.length),
    ...next.steps.filter(({ changes }) => changes.some(isUnseen)),
  ]
  const unsure = new Set(later.flatMap(({ changes }) => changes.map(({ key }) => key)))
  const lasting = (world: ChaosKeyspace, key: string) =>
    world.get(key)?.leaseId ? undefined : world.get(key)?.value
  const differences = (key: string) => {
    const [had = {}, has = {}]: (RestoredValue | undefined)[] = [lasting(was, key), lasting(is, key)]
    // The replay finishes an erasure that was interrupted, or that missed a simultaneous sale.
    const isErased = has.erasedAt && was.get(`user:${had.buyer}`)?.value.erasedAt
    return Object.keys({ ...had, ...has })
      .filter(field => !isDeepStrictEqual(had[field], has[field]))
      .filter(field => !(isErased && (field === 'erasedAt' || (names.includes(field) && !(field in has)))))
      .map(field => `${field} was ${shown(had[field])} and is ${shown(has[field])}`)
  }
  const differing = [...new Set([...was.keys(), ...is.keys()])].filter(
    key => !isUpkeep(key) && !unsure.has(key) && differences(key).length > 0,
  )
  const end = worldAfter(next.steps)
  return [
    ...differing.map(
      (key): ChaosViolation => ({
        rule: 'not-as-it-was',
        counts: 'other',
        about: `${key}: ${differences(key).slice(0, 4).join('; ')}`,
      }),
    ),
    ...[...openIn(end, 'lost'), ...openIn(end, 'conflict')].map(
      (open): ChaosViolation => ({
        rule: 'needs-a-decision',
        counts: 'other',
        about: `${open.action ?? 'sale'} ${open.orderId ?? open.changeId}`,
      }),
    ),
  ]
}
