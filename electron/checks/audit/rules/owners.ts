import { coded } from '#shared/languages/coded'
import {
  type AuditClaim,
  type AuditTicketLine,
  claimKeyOf,
  type Facts,
  ownerAt,
  ownersOf,
} from '../reading/facts'
import type { AuditRule } from '../rule'

const isAt = (claim: AuditClaim) => (line: AuditTicketLine) =>
  line.slot === claim.slot && line.areaId === claim.areaId && line.eventId === claim.eventId

const claimOwner: AuditRule<Facts> = {
  name: 'claim-owner',
  *findings(facts) {
    for (const [key, claim] of facts.claims) {
      if (claim.state === 'block') continue
      const owner = ownerAt(facts, claim.owner)
      const why = facts.tombstones.has(claim.owner) ? 'ownerGivenUp' : 'ownerMissing'
      if (!owner) yield { keys: [key, claim.owner], detail: coded.finding[why](claim.owner) }
      else if (!owner.keeps.some(isAt(claim)))
        yield { keys: [key, claim.owner], detail: coded.finding.ownerLacksPlace(claim.owner) }
    }
  },
}

/** The reverse check: from each owner to its claims. */
export const ownerClaim: AuditRule<Facts> = {
  name: 'owner-claim',
  *findings(facts) {
    for (const { key, keeps } of ownersOf(facts))
      for (const line of keeps) {
        const claimKey = claimKeyOf(line)
        if (!facts.claims.has(claimKey))
          yield { keys: [key, claimKey], detail: coded.finding.noClaim(claimKey) }
      }
  },
}

const oneOwner: AuditRule<Facts> = {
  name: 'one-owner',
  *findings(facts) {
    for (const { key, keeps } of ownersOf(facts)) {
      const seen = new Set<string>()
      for (const line of keeps) {
        const claimKey = claimKeyOf(line)
        const claim = facts.claims.get(claimKey)
        if (seen.has(claimKey)) yield { keys: [key, claimKey], detail: coded.finding.keptTwice(claimKey) }
        else if (claim?.state === 'block')
          yield { keys: [key, claimKey], detail: coded.finding.isBlock(claimKey) }
        else if (claim && claim.owner !== key)
          yield {
            keys: [key, claim.owner, claimKey],
            detail: coded.finding.otherOwner(claimKey, claim.owner),
          }
        seen.add(claimKey)
      }
    }
  },
}

const claimAgrees: AuditRule<Facts> = {
  name: 'claim-agrees',
  *findings(facts) {
    for (const [key, claim] of facts.claims) {
      if (claim.state === 'block') continue
      const owner = ownerAt(facts, claim.owner)
      const line = owner?.keeps.find(isAt(claim))
      if (!owner || !line) continue
      const listed = [owner.claimState, line.ticketType, line.priceType].join(' ')
      const claimed = [claim.state, claim.ticketType, claim.priceType].join(' ')
      if (listed !== claimed)
        yield { keys: [key, owner.key], detail: coded.finding.ownerDiffers(claimed, listed) }
    }
  },
}

const lostPlace: AuditRule<Facts> = {
  name: 'lost-place',
  *findings({ claims, undecided }) {
    for (const [key, claim] of claims)
      if (claim.state === 'block' && claim.keptFor !== undefined && !undecided.has(claim.keptFor))
        yield { keys: [key, claim.keptFor], detail: coded.finding.keptForNobody(claim.keptFor) }
  },
}

const lentPlace: AuditRule<Facts> = {
  name: 'lent-place',
  *findings({ lent, events }) {
    for (const [key, event] of lent)
      if (!events.has(event)) yield { keys: [key], detail: coded.finding.ownerMissing(event) }
  },
}

export const ownerRules = [claimOwner, oneOwner, claimAgrees, lostPlace, lentPlace]
