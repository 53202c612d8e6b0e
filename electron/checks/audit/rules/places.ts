import { isAction } from '#shared/contract/actions'
import { coded } from '#shared/languages/coded'
import { keyspace } from '../../../data/keyspace'
import { type AuditArea, type AuditClaim, claimKeyOf, type Facts, isLeaving, zoneAt } from '../reading/facts'
import type { AuditRule } from '../rule'

const areaOf = (facts: Facts, { eventId, areaId }: AuditClaim): AuditArea | undefined =>
  facts.areas.get(keyspace.area.key(eventId, areaId))

/** All claims, except those of customers for whom an unfinished move has reserved another seat. */
function* settledClaims(facts: Facts): Generator<[key: string, claim: AuditClaim]> {
  for (const [key, claim] of facts.claims) if (!isLeaving(facts, key, claim)) yield [key, claim]
}

/** A ticket keeps its type and price even if a move rezones its seat or assigns a seat in another zone. */
const isFromBeforeMove = ({ movedAt }: Facts, { eventId, createRevision }: AuditClaim) =>
  createRevision <= (movedAt.get(keyspace.event.key(eventId)) ?? 0)

/** A lost sale may have been made on one seating plan and recovered onto another. */
const isBroughtBack = ({ orders }: Facts, owner: string) =>
  orders.get(owner)?.steps.some(({ action }) => isAction(action, 'brought-back')) ?? false

const claimPlace: AuditRule<Facts> = {
  name: 'claim-place',
  *findings(facts) {
    for (const [key, claim] of settledClaims(facts)) {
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

const claimTicketType: AuditRule<Facts> = {
  name: 'claim-ticket-type',
  *findings(facts) {
    const offered = (typeKey: string, { priceTypes }: { priceTypes: string[] }) => [
      ...priceTypes,
      ...(facts.pricesRemoved.get(typeKey) ?? []),
    ]
    for (const [key, claim] of facts.claims) {
      if (claim.state === 'block' || facts.orders.get(claim.owner)?.hasOldPrices) continue
      const typeKey = keyspace.ticketType.key(claim.eventId, claim.ticketType)
      const type = facts.ticketTypes.get(typeKey)
      const area = areaOf(facts, claim)
      if (!type) yield { keys: [key, typeKey], detail: coded.finding.noKey(typeKey) }
      else if (
        area &&
        !sells(facts, type, area, claim.slot) &&
        !isFromBeforeMove(facts, claim) &&
        !isBroughtBack(facts, claim.owner)
      )
        yield { keys: [key, typeKey], detail: coded.finding.placeNotOffered(typeKey) }
      else if (!offered(typeKey, type).includes(claim.priceType))
        yield { keys: [key, typeKey], detail: coded.finding.noPrice(typeKey, claim.priceType) }
    }
  },
}

const capacity: AuditRule<Facts> = {
  name: 'capacity',
  *findings(facts) {
    const claimed = new Map<AuditArea, number>()
    for (const [, claim] of settledClaims(facts)) {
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
    for (const [key, claim] of settledClaims(facts)) {
      const area = claim.state === 'block' ? undefined : areaOf(facts, claim)
      if (area?.kind !== 'seated') continue
      for (const slot of facts.sections.get(area.sectionKey)?.insteadOf.get(claim.slot) ?? []) {
        const otherKey = claimKeyOf({ ...claim, slot })
        const other = facts.claims.get(otherKey)
        if (other && other.state !== 'block' && !isLeaving(facts, otherKey, other))
          yield { keys: [key, otherKey], detail: coded.finding.sameSpot(otherKey) }
      }
    }
  },
}

const keptSeat: AuditRule<Facts> = {
  name: 'kept-seat',
  *findings({ keptSeats, claims, moving }) {
    for (const key of keptSeats.values())
      if (!moving.has(claims.get(key)?.eventId ?? ''))
        yield { keys: [key], detail: coded.finding.keptWithoutMove() }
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
