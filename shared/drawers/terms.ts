import { z } from 'zod'
import { amountMinor } from '../base/money'

const basisPoints = z.number().int().min(0).max(10_000)

export const mostCosts = 40
export const longestCostName = 160

/** What was agreed with a promoter. A supplement has the terms of its settlement, and only costs that are new. */
export const terms = z.object({
  shareBasisPoints: basisPoints,
  /** The promoter gets this if the share is less. */
  guaranteeMinor: amountMinor.optional(),
  /** Of the ticket sales that were paid by card. */
  commissionBasisPoints: basisPoints.optional(),
  /** Of the net. */
  royaltyBasisPoints: basisPoints.optional(),
  costs: z
    .array(z.object({ what: z.string().max(longestCostName), amountMinor }))
    .max(mostCosts)
    .optional(),
})
export type SettlementTerms = z.infer<typeof terms>

/** Whether a share and costs are all that was agreed. Releases up to 0.10.0 know no other terms. */
export const isPlainShare = (of: Partial<Record<keyof SettlementTerms, unknown>>): boolean =>
  !of.guaranteeMinor && !of.commissionBasisPoints && !of.royaltyBasisPoints

const partOf = (minor: number, points = 0) => Math.round((minor * points) / 10_000)

/** From the net to what the promoter has earned before costs. Commission and royalties come off before the net is shared. */
export function applyTerms(agreed: SettlementTerms, netMinor: number, cardMinor: number) {
  const commissionMinor = partOf(cardMinor, agreed.commissionBasisPoints)
  const royaltyMinor = partOf(netMinor, agreed.royaltyBasisPoints)
  const sharedMinor = netMinor - commissionMinor - royaltyMinor
  const byShareMinor = partOf(sharedMinor, agreed.shareBasisPoints)
  const earnedMinor = agreed.guaranteeMinor ? Math.max(agreed.guaranteeMinor, byShareMinor) : byShareMinor
  return { commissionMinor, royaltyMinor, sharedMinor, byShareMinor, earnedMinor }
}
