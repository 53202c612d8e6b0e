import type { HistoryStep } from '../history'
import { type ChaosKeyspace, type ChaosRecord, type ChaosViolation, claimOf, isKind, linesOf } from './world'

/*
 * Checks every claim's transitions: free → held → sold → free, each made by its owner. A slot may change owner only in
 * a revision that also writes or deletes the old owner's basket or order.
 */

/** The allowed transitions from each slot state. */
const steps: Record<string, readonly string[]> = {
  free: ['hold', 'reservation', 'sale', 'block', 'kept'],
  hold: ['free', 'hold', 'reservation', 'sale', 'block'],
  reservation: ['free', 'reservation', 'sale'],
  sale: ['free', 'sale', 'reservation'],
  block: ['free', 'block', 'hold'],
  // A block that holds a seat for a customer during a move to another plan.
  kept: ['free', 'reservation', 'sale'],
}

const stateOf = (claim: ChaosRecord | undefined) =>
  claim?.value.keptInsteadOf ? 'kept' : String(claim?.value.state ?? 'free')

/** The key of the claim's basket or order. A block owns itself, unless its event is holding it for a customer. */
function ownerOf(key: string, claim: ChaosRecord | undefined): string | undefined {
  if (!claim) return undefined
  const { state, terminalId, basketId, orderId } = claim.value
  if (state === 'hold') return `basket:${terminalId}:${basketId}`
  if (claim.value.keptInsteadOf) return `event:${key.split(':')[1]}`
  return state === 'block' ? key : `order:${orderId}`
}

/** `before` and `after` are the store before and after this revision. */
export function slotViolations(
  step: HistoryStep,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  const { revision } = step
  const violations: ChaosViolation[] = []
  const written = new Set(step.changes.map(({ key }) => key))
  const say = (rule: string, counts: ChaosViolation['counts'], about: string) =>
    void violations.push({ rule, counts, revision, about })

  for (const { key } of step.changes) {
    if (isKind('claim', key)) {
      const [had, has] = [before.get(key), after.get(key)]
      const [owner, next] = [ownerOf(key, had), ownerOf(key, has)]
      const [from, to] = [stateOf(had), stateOf(has)]
      if (owner !== undefined && !written.has(owner))
        say(
          'owner-not-asked',
          'oversold',
          `${key} went from ${from} of ${owner} to ${to} of ${next ?? 'nobody'}`,
        )
      if (next !== undefined && next !== key) {
        const holder = after.get(next)
        if (!holder || !written.has(next)) say('owner-not-written', 'other', `${key} became ${to} of ${next}`)
        else if (to !== 'kept' && !linesOf(holder.value).some(line => claimOf(line) === key))
          say('owner-does-not-list', 'other', `${key} became ${to} of ${next}`)
      }
      if (had !== undefined || has !== undefined)
        if (from !== to && !steps[from]?.includes(to))
          say('no-such-step', 'oversold', `${key}: ${from} → ${to}`)
      if (from === 'hold' && to === 'hold' && owner !== next && had?.leaseId === has?.leaseId)
        say(
          'old-lease',
          'other',
          `${key} moved from ${owner} to ${next} on the lease it was on, ${has?.leaseId}`,
        )
      if (has && (to === 'hold') !== (has.leaseId !== undefined))
        say(
          'lease',
          'other',
          `${key} is a ${to} of ${next} ${has.leaseId ? `on lease ${has.leaseId}` : 'without a lease'}`,
        )
    }
    if (isKind('basket', key)) violations.push(...basketViolations(revision, key, before, after))
  }
  return violations
}

/** Checks that a basket and its claims share one lease, and that removing a place from the basket leaves no hold behind. */
function basketViolations(
  revision: number,
  key: string,
  before: ChaosKeyspace,
  after: ChaosKeyspace,
): ChaosViolation[] {
  const basket = after.get(key)
  const lines = basket ? linesOf(basket.value) : []
  const violations: ChaosViolation[] = []
  for (const line of lines) {
    const claim = after.get(claimOf(line))
    if (!claim || ownerOf(claimOf(line), claim) !== key)
      violations.push({
        rule: 'basket-without-claim',
        counts: 'other',
        revision,
        about: `${key} has ${claimOf(line)}, which ${ownerOf(claimOf(line), claim) ?? 'nobody'} has`,
      })
    else if (claim.leaseId !== basket?.leaseId)
      violations.push({
        rule: 'two-leases',
        counts: 'other',
        revision,
        about: `${key} on ${basket?.leaseId}: ${claimOf(line)} on ${claim.leaseId}`,
      })
  }
  const kept = new Set(lines.map(claimOf))
  const had = before.get(key)
  for (const line of had ? linesOf(had.value) : []) {
    const claim = claimOf(line)
    if (!kept.has(claim) && ownerOf(claim, after.get(claim)) === key)
      violations.push({ rule: 'left-behind', counts: 'other', revision, about: `${key}: ${claim}` })
  }
  return violations
}
