import { likelyTenders, typedMinor } from '#shared/base/money'
import { mostAtOnce } from '../../../sale/rules/picks'

/**
 * What the digits typed before a price key mean: a ticket count or the cash received. `ask` is used if they could be
 * either, or if the count is too large to hold without confirmation.
 */
export type TypedCount = { means: 'count'; count: number } | { means: 'cash' } | CountWarning

/** Digits that cannot simply be used as a count. */
export type CountWarning = { means: 'ask'; count: number } | { means: 'none' } | { means: 'too-many' }

/** When there is an amount to pay, counts above this need confirmation. */
export const mostUnasked = 10

/** @param basket the total on screen, for which the customer may already have handed over cash */
export function typedCount(
  typed: string,
  basket: { totalMinor: number; currency: string | undefined },
): TypedCount {
  if (typed === '') return { means: 'count', count: 1 }
  // A number with decimals must be cash.
  if (!/^\d+$/.test(typed)) return { means: 'cash' }
  const count = Number(typed)
  if (count === 0) return { means: 'none' }
  if (count > mostAtOnce) return { means: 'too-many' }
  // With nothing to pay, the digits cannot be cash.
  return basket.totalMinor > 0 && (count > mostUnasked || looksLikeCash(typed, basket))
    ? { means: 'ask', count }
    : { means: 'count', count }
}

/** Whether `typed` is the exact total, or a banknote that customers commonly use to pay that total. */
function looksLikeCash(typed: string, { totalMinor, currency }: Parameters<typeof typedCount>[1]): boolean {
  if (currency === undefined || totalMinor <= 0) return false
  const tenderedMinor = typedMinor(typed, currency)
  return [totalMinor, ...likelyTenders(totalMinor, currency)].some(sum => sum === tenderedMinor)
}
