import type { HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosViolation, claimOf, isKind } from './world'

/**
 * Checks that each entry gets one offer, in order, and that other sales leave enough places for those waiting. In a chaos
 * test, only one event has a waiting list. That event has a single area, and each entry is for one place.
 */
export class WaitingLine {
  /** The keys of the entries without an offer, in the order in which they were written. */
  readonly #line = new Set<string>()

  violations(
    { revision, changes }: HistoryStep,
    before: ChaosKeyspace,
    after: ChaosKeyspace,
  ): ChaosViolation[] {
    const violations: ChaosViolation[] = []
    const [first = ''] = this.#line
    const entries = changes.filter(({ key }) => isKind('wish', key))
    for (const { key } of entries) {
      const [was, is] = [before.get(key)?.value, after.get(key)?.value]
      if (is?.orderId && is.orderId !== was?.orderId && key !== first)
        violations.push({
          rule: 'offer-out-of-turn',
          counts: was?.orderId ? 'duplicated' : 'lost',
          revision,
          about: `${key} (turn ${is.turn}) before ${first} (turn ${before.get(first)?.value.turn})`,
        })
      if (is && !is.orderId) this.#line.add(key)
      else this.#line.delete(key)
    }
    if (!first || entries.length > 0) return violations
    const awaited = `claim:${before.get(first)?.value.eventId}:`
    for (const { key } of changes)
      if (key.startsWith(awaited) && !before.has(key) && freeBeside(key, after) < this.#line.size)
        violations.push({ rule: 'past-the-list', counts: 'lost', revision, about: `${key} before ${first}` })
    return violations
  }
}

/** How many places are available in a claim's area. */
function freeBeside(claim: string, world: ChaosKeyspace): number {
  const [, eventId = '', areaId = ''] = claim.split(':')
  const length = Number(world.get(`area:${eventId}:${areaId}`)?.value.capacity)
  return Array.from({ length }, (_, slot) => claimOf({ eventId, areaId, slot })).filter(
    key => !world.has(key),
  ).length
}
