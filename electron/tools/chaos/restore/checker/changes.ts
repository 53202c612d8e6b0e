import { isDeepStrictEqual } from 'node:util'
import { operationsOf } from '../../checker/effects'
import { isKind, type Violation, type World } from '../../checker/world'
import type { Step, Written } from '../../history'
import type { Age } from '../history'
import { isUpkeep, keysOf, openIn, untilRecovered, type Value, valuesIn, worldAfter } from './reading'

/** `recordless`: it is there, but its audit record did not fit its till's trail any more. */
type Fate = 'there' | 'recordless' | 'open' | 'gone'

/** @returns a function that says what has become, in this age, of an earlier revision with an audit record */
export function fatesIn({ steps }: Age): (step: Step) => Fate {
  const world = worldAfter(steps)
  const textOf = ({ key, value }: Written) => `${key} ${value}`
  const written = new Set(steps.flatMap(({ changes }) => changes.map(textOf)))
  const conflicts = openIn(world, 'conflict').map(({ changeId }) => Number(String(changeId).split('.')[1]))
  const lost = openIn(world, 'lost').map(({ order }) => order as Value | undefined)
  const erased = [...world.values()].flatMap(({ value }) =>
    value.erasedAt ? String(value.username ?? value.orderId) : [],
  )
  const isBack = (write: Written) =>
    written.has(textOf(write)) || erased.some(id => textOf(write).includes(id))
  const storedAs = (order: Value) => world.get(`order:${order.orderId}`)?.value

  const backup = new Set(steps[0]?.changes.map(textOf))

  return step => {
    if (step.changes.some(write => isKind('audit', write.key) && backup.has(textOf(write)))) return 'there'
    if (conflicts.includes(step.revision)) return 'open'
    const orders = valuesIn(step, 'order')
    if (orders.length > 0) {
      if (orders.every(order => include([storedAs(order)], order))) return 'there'
      // A cancellation that goes on after the restore repeats its step, while the steps before it are listed.
      return orders.every(order => include([storedAs(order), ...lost], order)) ? 'open' : 'gone'
    }
    const lasting = step.changes.filter(({ key, value, leaseId }) => value && !leaseId && !isUpkeep(key))
    const missing = lasting.filter(write => !isBack(write))
    if (missing.length === 0) return 'there'
    return missing.every(({ key }) => /^(audit|ledger|step):/.test(key)) ? 'recordless' : 'gone'
  }
}

/** Whether some of `later` are this order, and have all of its steps between them. */
function include(later: readonly (Value | undefined)[], order: Value): boolean {
  const same = later.filter(one => one?.orderId === order.orderId && one?.status !== 'abandoned')
  const steps = same.flatMap(operationsOf)
  return same.length > 0 && operationsOf(order).every(id => steps.includes(id))
}

export const hasRecord = ({ changes }: Step): boolean => changes.some(({ key }) => isKind('audit', key))

/** Each confirmed change is there, or is named as open. */
export function goneViolations(confirmed: readonly Step[], next: Age): Violation[] {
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

/** With all tills on, the replay leads through the very store that was confirmed, and leaves nothing to decide. */
export function exactViolations(confirmed: readonly Step[], before: Age, next: Age): Violation[] {
  const [was, is] = [worldAfter(confirmed), worldAfter(untilRecovered(next))]
  const lastSeen = before.steps.at(-1)?.revision ?? 0
  const isUnseen = ({ key }: Written) => isKind('recovered', key) && Number(key.split('.')[1]) > lastSeen
  const later = [
    ...before.steps.slice(confirmed.length),
    ...next.steps.filter(({ changes }) => changes.some(isUnseen)),
  ]
  const unsure = new Set(later.flatMap(({ changes }) => changes.map(({ key }) => key)))
  const lasting = (world: World, key: string) => (world.get(key)?.leaseId ? undefined : world.get(key)?.value)
  const differing = [...new Set([...was.keys(), ...is.keys()])].filter(
    key => !isUpkeep(key) && !unsure.has(key) && !isDeepStrictEqual(lasting(was, key), lasting(is, key)),
  )
  const shown = (world: World, key: string) => JSON.stringify(lasting(world, key))?.slice(0, 200) ?? 'absent'
  const end = worldAfter(next.steps)
  return [
    ...differing.map(
      (key): Violation => ({
        rule: 'not-as-it-was',
        counts: 'other',
        about: `${key} was ${shown(was, key)} and is ${shown(is, key)}`,
      }),
    ),
    ...[...openIn(end, 'lost'), ...openIn(end, 'conflict')].map(
      (open): Violation => ({
        rule: 'needs-a-decision',
        counts: 'other',
        about: `${open.action ?? 'sale'} ${open.orderId ?? open.changeId}`,
      }),
    ),
  ]
}
