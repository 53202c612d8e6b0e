import { coded } from '#shared/languages/coded'
import {
  type AuditClaim,
  type AuditTicketLine,
  claimAt,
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
    for (const claim of facts.claims) {
      if (claim.state === 'block') continue
      const { key } = claim
      const owner = ownerAt(facts, claim.owner)
      if (!owner) {
        const why = facts.tombstones.has(claim.owner) ? 'ownerGivenUp' : 'ownerMissing'
        yield { keys: [key, claim.owner], detail: coded.finding[why](claim.owner) }
      } else if (!owner.keeps.some(isAt(claim)))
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
        if (claimAt(facts, line)) continue
        const claimKey = claimKeyOf(line)
        yield { keys: [key, claimKey], detail: coded.finding.noClaim(claimKey) }
      }
  },
}

const oneOwner: AuditRule<Facts> = {
  name: 'one-owner',
  *findings(facts) {
    for (const { key, keeps } of ownersOf(facts)) {
      // A place without a claim is identified by its key.
      const seen = new Set<AuditClaim | string>()
      for (const line of keeps) {
        const claim = claimAt(facts, line)
        const place = claim ?? claimKeyOf(line)
        const isRepeated = seen.has(place)
        seen.add(place)
        if (!isRepeated && claim?.state !== 'block' && (!claim || claim.owner === key)) continue
        const claimKey = claimKeyOf(line)
        if (isRepeated) yield { keys: [key, claimKey], detail: coded.finding.keptTwice(claimKey) }
        else if (claim?.state === 'block')
          yield { keys: [key, claimKey], detail: coded.finding.isBlock(claimKey) }
        else if (claim)
          yield {
            keys: [key, claim.owner, claimKey],
            detail: coded.finding.otherOwner(claimKey, claim.owner),
          }
      }
    }
  },
}

const claimAgrees: AuditRule<Facts> = {
  name: 'claim-agrees',
  *findings(facts) {
    for (const claim of facts.claims) {
      if (claim.state === 'block') continue
      const { key } = claim
      const owner = ownerAt(facts, claim.owner)
      const line = owner?.keeps.find(isAt(claim))
      if (!owner || !line) continue
      const listed = [owner.claimState, line.ticketType, line.priceType]
      const claimed = [claim.state, claim.ticketType, claim.priceType]
      if (listed.some((part, n) => part !== claimed[n]))
        yield {
          keys: [key, owner.key],
          detail: coded.finding.ownerDiffers(claimed.join(' '), listed.join(' ')),
        }
    }
  },
}

const lostPlace: AuditRule<Facts> = {
  name: 'lost-place',
  *findings({ claims, undecided }) {
    for (const claim of claims)
      if (claim.state === 'block' && claim.keptFor !== undefined && !undecided.has(claim.keptFor))
        yield { keys: [claim.key, claim.keptFor], detail: coded.finding.keptForNobody(claim.keptFor) }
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
