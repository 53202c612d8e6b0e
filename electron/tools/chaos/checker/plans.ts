import type { HistoryStep } from '../history'
import { livePlaces } from './orders'
import { type ChaosKeyspace, type ChaosViolation, isKind, isMovedIn } from './world'

/*
 * Checks moves to another plan. Each order must keep the same number of places. A seat that is missing from the plan must
 * not be claimed, and no order can be left on such a seat once the move is complete.
 */

/** `before` and `after` are the store before and after this revision. */
export function planViolations(
  { revision, changes }: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  const violations: ChaosViolation[] = []
  const say = (rule: string, counts: ChaosViolation['counts'], about: string) =>
    void violations.push({ rule, counts, revision, about })
  for (const { key } of changes) {
    const [was, is] = [before.get(key)?.value, after.get(key)?.value]
    if (isKind('order', key) && isMovedIn(was, is)) {
      const [had, has] = [livePlaces(was).length, livePlaces(is).length]
      if (had !== has)
        say('moved-more-or-fewer', has > had ? 'duplicated' : 'lost', `${key}: ${had} → ${has} places`)
    }
    if (isKind('claim', key) && is && !was && !isOnPlan(key, after)) say('no-such-seat', 'oversold', key)
    if (isKind('event', key) && isDone(is) && JSON.stringify(is?.move) !== JSON.stringify(was?.move))
      for (const claim of after.keys())
        if (claim.startsWith(`claim:${is?.eventId}:`) && !isOnPlan(claim, after))
          say('left-on-vanished-seat', 'lost', claim)
  }
  return violations
}

const isDone = (event: Record<string, unknown> | undefined) =>
  (event?.move as { done?: boolean })?.done === true

function isOnPlan(claimKey: string, world: ChaosKeyspace): boolean {
  const [, eventId, areaId, slot] = claimKey.split(':')
  const area = world.get(`area:${eventId}:${areaId}`)?.value
  if (area?.kind !== 'seated') return true
  const rows = world.get(`section:${area.venueId}:${area.sectionId}`)?.value.rows as {
    seats: { slot: number }[]
  }[]
  return rows.some(({ seats }) => seats.some(seat => seat.slot === Number(slot)))
}
