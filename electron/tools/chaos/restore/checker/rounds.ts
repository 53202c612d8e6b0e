import { applied, type ChaosKeyspace, type ChaosViolation, isKind } from '../../checker/world'
import type { HistoryStep } from '../../history'
import type { Age } from '../history'
import { hasRecord } from './changes'
import { isReplay, keysOf, openIn, type RestoredValue, untilRecovered, valuesIn } from './reading'

const violation = (rule: string, { revision }: HistoryStep, about: string): ChaosViolation => ({
  rule,
  counts: 'other',
  revision,
  about,
})

/** No work is allowed during the first recovery round. An in-flight message may still arrive before the round starts. */
export function gateViolations(age: Age): ChaosViolation[] {
  const steps = untilRecovered(age)
  return steps
    .slice(steps.findIndex(step => valuesIn(step, 'era').some(({ round }) => round)))
    .filter(step => hasRecord(step) && !isReplay(step))
    .map(step => violation('worked-in-recovery', step, keysOf(step)))
}

/** Keys locked by a recovery round must not change until the conflict is resolved. Tills may see later locks with a delay. */
export function lockViolations({ steps }: Age): ChaosViolation[] {
  const world: ChaosKeyspace = new Map()
  const violations: ChaosViolation[] = []
  let locked: string[] = []
  for (const step of steps) {
    applied(world, step)
    const keys = step.changes.map(({ key }) => key)
    if (isReplay(step) || keys.some(key => isKind('lost', key) || isKind('conflict', key))) {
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

const lockedIn = (world: ChaosKeyspace): string[] => [
  ...openIn(world, 'conflict').flatMap(({ locks }) => locks as string[]),
  ...openIn(world, 'lost')
    .filter(({ action, tickets, totalMinor }) => action || tickets || totalMinor)
    .flatMap(({ orderId, order }) => {
      const { payments = [], discounts = [] } = (order ?? {}) as Record<string, RestoredValue[]>
      return [
        `order:${orderId}`,
        ...payments.flatMap(({ method, reference }) => (method === 'gift' ? `gift:${reference}` : [])),
        ...discounts.flatMap(({ code }) => (code ? `voucher:${code}` : [])),
      ]
    }),
]
