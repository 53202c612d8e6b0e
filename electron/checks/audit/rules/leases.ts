import { coded } from '#shared/languages/coded'
import { claimAt, type Facts } from '../reading/facts'
import type { AuditRule } from '../rule'

const basketLease: AuditRule<Facts> = {
  name: 'basket-lease',
  *findings(facts) {
    for (const { key, keeps, leaseId } of facts.baskets.values())
      for (const line of keeps) {
        const claim = claimAt(facts, line)
        // Skip claims that have a different owner and keys that have no lease. Other rules report them.
        if (claim?.state !== 'hold' || claim.owner !== key) continue
        if (claim.leaseId === undefined || leaseId === undefined || claim.leaseId === leaseId) continue
        yield { keys: [claim.key, key], detail: coded.finding.otherLease(claim.leaseId, leaseId) }
      }
  },
}

const leaseOver: AuditRule<Facts> = {
  name: 'lease-over',
  *findings({ baskets, claims, leasesOver }) {
    const hanging = new Map<string, string[]>([...leasesOver].map(leaseId => [leaseId, []]))
    for (const { key, leaseId = '' } of [...baskets.values(), ...claims]) hanging.get(leaseId)?.push(key)
    for (const [leaseId, keys] of hanging)
      if (keys.length > 0) yield { keys, detail: coded.finding.leaseOver(leaseId) }
  },
}

export const leaseRules = [basketLease, leaseOver]
