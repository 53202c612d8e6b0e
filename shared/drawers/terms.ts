import { z } from 'zod'
import { amountMinor } from '../base/money'

const basisPoints = z.number().int().min(0).max(10_000)

export const mostCosts = 40
export const longestCostName = 160

/** The terms agreed with a promoter. A supplement uses its settlement's terms and lists only new costs. */
export const terms = z.object({
  shareBasisPoints: basisPoints,
  /** The promoter receives this amount if the share is lower. */
  guaranteeMinor: amountMinor.optional(),
  /** Applies to ticket sales paid by card. */
  commissionBasisPoints: basisPoints.optional(),
  /** Applies to the net amount. */
  royaltyBasisPoints: basisPoints.optional(),
  costs: z
    .array(z.object({ what: z.string().max(longestCostName), amountMinor }))
    .max(mostCosts)
    .optional(),
})
export type SettlementTerms = z.infer<typeof terms>

/** Whether the terms consist only of a share and costs. Releases up to 0.10.0 support no other terms. */
export const isPlainShare = (of: Partial<Record<keyof SettlementTerms, unknown>>): boolean =>
  !of.guaranteeMinor && !of.commissionBasisPoints && !of.royaltyBasisPoints

const partOf = (minor: number, points = 0) => Math.round((minor * points) / 10_000)

/** Calculates the promoter's earnings before costs. Commission and royalties are deducted before the net amount is split. */
export function applyTerms(agreed: SettlementTerms, netMinor: number, cardMinor: number) {
  const commissionMinor = partOf(cardMinor, agreed.commissionBasisPoints)
  const royaltyMinor = partOf(netMinor, agreed.royaltyBasisPoints)
  const sharedMinor = netMinor - commissionMinor - royaltyMinor
  const byShareMinor = partOf(sharedMinor, agreed.shareBasisPoints)
  const earnedMinor = agreed.guaranteeMinor ? Math.max(agreed.guaranteeMinor, byShareMinor) : byShareMinor
  return { commissionMinor, royaltyMinor, sharedMinor, byShareMinor, earnedMinor }
}
