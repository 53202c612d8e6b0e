import type { Message } from '#shared/base/message'
import { isAction } from '#shared/contract/actions'
import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import {
  type AuditArea,
  type AuditClaim,
  type AuditClaimOwner,
  areaKeyOf,
  claimAt,
  type Facts,
  isLeaving,
  rememberingKeys,
  zoneAt,
} from '../reading/facts'
import type { AuditRule } from '../rule'

const areaOf = (facts: Facts, { eventId, areaId }: AuditClaim): AuditArea | undefined =>
  facts.areas.get(areaKeyOf(eventId, areaId))

/** All claims, except those of customers for whom an unfinished move has reserved another seat. */
const settledClaims = (facts: Facts) => facts.claims.filter(claim => !isLeaving(facts, claim))

/** A ticket keeps its type and price even if a move rezones its seat or assigns a seat in another zone. */
const isFromBeforeMove = ({ movedAt }: Facts, { eventId, createRevision }: AuditClaim) =>
  createRevision <= (movedAt.get(keyspace.event.key(eventId)) ?? 0)

/** A lost sale may have been made on one seating plan and recovered onto another. */
const isBroughtBack = ({ orders }: Facts, owner: string) =>
  orders.get(owner)?.steps.some(({ action }) => isAction(action, 'brought-back')) ?? false

const claimPlace: AuditRule<Facts> = {
  name: 'claim-place',
  *findings(facts) {
    for (const claim of settledClaims(facts)) {
      const { key } = claim
      const area = areaOf(facts, claim)
      if (!area) yield { keys: [key], detail: coded.finding.noAreaInEvent(claim.areaId, claim.eventId) }
      else if (area.kind === 'general-admission' && claim.slot >= area.capacity)
        yield { keys: [key, area.key], detail: coded.finding.beyondCapacity(area.key, area.capacity) }
      else if (area.kind === 'seated' && knowsSeats(facts, area)) {
        if (zoneAt(facts, area, claim.slot) === undefined)
          yield { keys: [key, area.sectionKey], detail: coded.finding.noSeat(area.sectionKey, claim.slot) }
      }
    }
  },
}

/** Why the claim's ticket type does not offer its place at its price, or undefined if it does. */
function whyNotOffered(
  facts: Facts,
  claim: AuditClaim & { state: AuditClaimOwner['claimState'] },
  typeKey: string,
): Message | undefined {
  const type = facts.ticketTypes.get(typeKey)
  if (!type) return coded.finding.noKey(typeKey)
  const area = areaOf(facts, claim)
  if (
    area &&
    !sells(facts, type, area, claim.slot) &&
    !isFromBeforeMove(facts, claim) &&
    !isBroughtBack(facts, claim.owner)
  )
    return coded.finding.placeNotOffered(typeKey)
  const isOffered =
    type.priceTypes.includes(claim.priceType) || facts.pricesRemoved.get(typeKey)?.includes(claim.priceType)
  return isOffered ? undefined : coded.finding.noPrice(typeKey, claim.priceType)
}

const claimTicketType: AuditRule<Facts> = {
  name: 'claim-ticket-type',
  *findings(facts) {
    const typeKeyOf = rememberingKeys(keyspace.ticketType)
    for (const claim of facts.claims) {
      if (claim.state === 'block') continue
      const typeKey = typeKeyOf(claim.eventId, claim.ticketType)
      const detail = whyNotOffered(facts, claim, typeKey)
      if (detail && !facts.orders.get(claim.owner)?.hasOldPrices) yield { keys: [claim.key, typeKey], detail }
    }
  },
}

const capacity: AuditRule<Facts> = {
  name: 'capacity',
  *findings(facts) {
    const claimed = new Map<AuditArea, number>()
    for (const claim of settledClaims(facts)) {
      const area = areaOf(facts, claim)
      if (area) claimed.set(area, (claimed.get(area) ?? 0) + 1)
    }
    for (const [area, count] of claimed)
      if (count > area.capacity)
        yield { keys: [area.key], detail: coded.finding.overCapacity(count, area.capacity) }
  },
}

const oneSpot: AuditRule<Facts> = {
  name: 'one-spot',
  *findings(facts) {
    for (const claim of settledClaims(facts)) {
      const area = claim.state === 'block' ? undefined : areaOf(facts, claim)
      if (area?.kind !== 'seated') continue
      for (const slot of facts.sections.get(area.sectionKey)?.insteadOf.get(claim.slot) ?? []) {
        const other = claimAt(facts, { ...claim, slot })
        if (other && other.state !== 'block' && !isLeaving(facts, other))
          yield { keys: [claim.key, other.key], detail: coded.finding.sameSpot(other.key) }
      }
    }
  },
}

const keptSeat: AuditRule<Facts> = {
  name: 'kept-seat',
  *findings({ keptSeats, moving }) {
    for (const { key, eventId } of keptSeats.values())
      if (!moving.has(eventId)) yield { keys: [key], detail: coded.finding.keptWithoutMove() }
  },
}

/** Whether the section exists in the version that the area refers to. If it does not, the seats cannot be checked. */
function knowsSeats(facts: Facts, area: AuditArea & { kind: 'seated' }): boolean {
  return facts.sections.get(area.sectionKey)?.version === area.sectionVersion
}

function sells(
  facts: Facts,
  type: { areaId: string | undefined; zones: string[] },
  area: AuditArea,
  slot: number,
): boolean {
  if (area.kind === 'general-admission') return type.areaId === area.areaId
  if (!knowsSeats(facts, area)) return true
  const zone = zoneAt(facts, area, slot)
  // If the seat does not exist, the `claim-place` rule reports it.
  return zone === undefined || type.zones.includes(zone)
}

export const placeRules = [claimPlace, claimTicketType, capacity, oneSpot, keptSeat]
