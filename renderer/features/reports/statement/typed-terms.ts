import { type SettlementTerms, terms } from '#shared/drawers/terms'
import { typedBasisPoints } from '../../../ui/typed-numbers'
import { typedSum } from '../rules/typed-sum'

export interface TypedCost {
  what: string
  amount: string
}

/** The form fields for the terms. They all start empty, so that no term is agreed by default. */
export const blankTerms = {
  share: '',
  guarantee: '',
  commission: '',
  royalties: '',
  costs: [] as TypedCost[],
}
export type TypedTerms = typeof blankTerms

export const isBlank = ({ what, amount }: TypedCost) => !what.trim() && !amount.trim()

/** An empty field is 0. Returns undefined if the text is not a valid amount. */
export const amountIn = (typed: string, currency: string) => typedSum(typed.trim() || '0', currency)
export const rateIn = (typed: string) => typedBasisPoints(typed.trim() || '0')

/**
 * @param settled the terms of the settlement being supplemented; if given, only the costs are read
 * @returns the terms, or the reason why they are invalid
 */
export function readTerms(
  typed: TypedTerms,
  currency: string,
  settled?: SettlementTerms,
): SettlementTerms | 'missing' | 'unreadable' {
  const costs = typed.costs
    .filter(cost => !isBlank(cost))
    .map(({ what, amount }) => ({
      what: what.trim() || undefined,
      amountMinor: typedSum(amount, currency),
    }))
  const agreed = {
    shareBasisPoints: rateIn(typed.share),
    guaranteeMinor: amountIn(typed.guarantee, currency),
    commissionBasisPoints: rateIn(typed.commission),
    royaltyBasisPoints: rateIn(typed.royalties),
  }
  if (!settled && Object.values(agreed).includes(undefined)) return 'unreadable'
  if (!settled && !typed.share.trim() && !agreed.guaranteeMinor) return 'missing'
  return terms.safeParse({ ...(settled ?? agreed), costs }).data ?? 'unreadable'
}
