import { applied, isKind, type Violation, type World } from '../../checker/world'
import type { Step } from '../../history'
import type { Age } from '../history'
import { hasRecord } from './changes'
import { isReplay, keysOf, openIn, untilRecovered, type Value, valuesIn } from './reading'

const violation = (rule: string, { revision }: Step, about: string): Violation => ({
  rule,
  counts: 'other',
  revision,
  about,
})

/** Nobody works during the first round. Before it, a message that was under way may still arrive. */
export function gateViolations(age: Age): Violation[] {
  const steps = untilRecovered(age)
  return steps
    .slice(steps.findIndex(step => valuesIn(step, 'era').some(({ round }) => round)))
    .filter(step => hasRecord(step) && !isReplay(step))
    .map(step => violation('worked-in-recovery', step, keysOf(step)))
}

/** What a round has left open stays as it is, until it is decided. A later lock may be unknown to a till for a moment. */
export function lockViolations({ steps }: Age): Violation[] {
  const world: World = new Map()
  const violations: Violation[] = []
  let locked: string[] = []
  for (const step of steps) {
    applied(world, step)
    const keys = step.changes.map(({ key }) => key)
    if (isReplay(step) || keys.some(key => isKind('lost', key))) {
      const left = locked.length > 0 ? lockedIn(world) : []
      locked = locked.filter(key => left.includes(key))
    } else if (valuesIn(step, 'era').some(({ round }) => !round)) locked = lockedIn(world)
    else
      violations.push(
        ...keys.filter(key => locked.includes(key)).map(key => violation('locked-and-written', step, key)),
      )
  }
  return violations
}

const lockedIn = (world: World): string[] => [
  ...openIn(world, 'conflict').flatMap(({ locks }) => locks as string[]),
  ...openIn(world, 'lost')
    .filter(({ action, tickets, totalMinor }) => action || tickets || totalMinor)
    .flatMap(({ orderId, order }) => {
      const { payments = [], discounts = [] } = (order ?? {}) as Record<string, Value[]>
      return [
        `order:${orderId}`,
        ...payments.flatMap(({ method, reference }) => (method === 'gift' ? `gift:${reference}` : [])),
        ...discounts.flatMap(({ code }) => (code ? `voucher:${code}` : [])),
      ]
    }),
]
