import { likelyTenders, typedMinor } from '#shared/domain/money'
import { mostAtOnce } from '../../../till/rules/picks'

/**
 * What digits mean that were typed before a price key: so many tickets, or the cash that was handed over. `ask`: it may
 * be either, or is more than a slip of the finger may hold.
 */
export type TypedCount = { means: 'count'; count: number } | { means: 'cash' } | DoubtfulCount

/** It cannot be taken for a count just so. */
export type DoubtfulCount = { means: 'ask'; count: number } | { means: 'none' } | { means: 'too-many' }

/** A larger number is asked about. */
export const mostUnasked = 10

/** `basket`: what the cashier sees of it, whose total the customer may have paid already. */
export function typedCount(
  typed: string,
  basket: { totalMinor: number; currency: string | undefined },
): TypedCount {
  if (typed === '') return { means: 'count', count: 1 }
  // Nobody counts tickets in cents.
  if (!/^\d+$/.test(typed)) return { means: 'cash' }
  const count = Number(typed)
  if (count === 0) return { means: 'none' }
  if (count > mostAtOnce) return { means: 'too-many' }
  return count > mostUnasked || looksLikeCash(typed, basket)
    ? { means: 'ask', count }
    : { means: 'count', count }
}

/** Whether it is the exact sum, or a note that people hand over for it. */
function looksLikeCash(typed: string, { totalMinor, currency }: Parameters<typeof typedCount>[1]): boolean {
  if (currency === undefined || totalMinor <= 0) return false
  const tenderedMinor = typedMinor(typed, currency)
  return [totalMinor, ...likelyTenders(totalMinor, currency)].some(sum => sum === tenderedMinor)
}
