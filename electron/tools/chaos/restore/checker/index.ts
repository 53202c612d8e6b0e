import { codeViolations } from '../../checker/codes'
import { noEffects, noteEffects } from '../../checker/effects'
import { judgeOutcomes } from '../../checker/outcomes'
import { trailOf } from '../../checker/trail'
import { applied, type ChaosKeyspace, type ChaosViolation } from '../../checker/world'
import type { Subject } from '../../history'
import type { Age, RestoreHistory } from '../history'
import { exactViolations, fatesIn, goneViolations, hasRecord } from './changes'
import { outsideViolations } from './outside'
import { erasedIn, journalViolations, storeViolations } from './people'
import { confirmedIn, untilRecovered, worldAfter } from './reading'
import { gateViolations, lockViolations } from './rounds'

const toldWithTrail = 5

/** Checks a run with restores. It reads only the run's history and shares no code with the recovery. */
export function checkRestores(history: RestoreHistory): ChaosViolation[] {
  const { ages, attempts, journals } = history
  const last = ages.at(-1) as Age
  const world = worldAfter(last.steps)
  const erased = attempts.flatMap(({ subject, outcome }) =>
    subject.does === 'erase-customer' && outcome === 'ok' ? subject.username : [],
  )
  const steps = ages.flatMap(age => age.steps)
  return [
    ...ages.flatMap((age, n) => {
      const before = ages[n - 1]
      if (!before) return []
      const confirmed = confirmedIn(before, attempts)
      return [
        ...gateViolations(age),
        ...goneViolations(confirmed, age),
        ...(age.after === 'all tills on'
          ? [
              ...storeViolations(worldAfter(untilRecovered(age)), erasedIn(worldAfter(confirmed))),
              ...exactViolations(confirmed, before, age),
            ]
          : []),
        ...lockViolations(age),
      ]
    }),
    ...onceViolations(history, last),
    ...storeViolations(world, erased),
    ...journalViolations(journals, erased),
    ...outsideViolations(history, world),
  ].map((one, n) => (n < toldWithTrail ? { ...one, trail: trailOf(one.about, { steps, attempts }) } : one))
}

/**
 * The last restore epoch must contain every change confirmed to a till exactly once, unless it is listed as unresolved.
 * Baskets do not survive a restore.
 */
function onceViolations({ ages, attempts }: RestoreHistory, last: Age): ChaosViolation[] {
  const effects = noEffects()
  const violations: ChaosViolation[] = []
  const [before, after]: [ChaosKeyspace, ChaosKeyspace] = [new Map(), new Map()]
  for (const step of last.steps) {
    applied(after, step)
    noteEffects(effects, step, before, after)
    if (before.size > 0) violations.push(...codeViolations(step, before, after))
    applied(before, step)
  }
  const fateOf = fatesIn(last)
  const excused = JSON.stringify(
    ages
      .slice(0, -1)
      .flatMap(({ steps }) =>
        steps.slice(1).filter(step => hasRecord(step) && ['open', 'recordless'].includes(fateOf(step))),
      ),
  )
  const judged = attempts.filter(({ subject, outcome }) => {
    const id = idOf(subject)
    return outcome === 'broken' || (id !== undefined && !excused.includes(id))
  })
  return [...violations, ...judgeOutcomes(judged, effects).violations]
}

function idOf(subject: Subject): string | undefined {
  if ('operationId' in subject) return subject.operationId
  if ('orderId' in subject) return subject.orderId
  return 'username' in subject ? subject.username : undefined
}
