import { typedMinor } from '#shared/base/money'
import { inCash } from '../../../stores/terminal'
import type { CashTender } from '../../../ui/quick-notes'

/** How the typed cash compares with the total. */
export type TypedTender =
  | ({ says: 'enough' } & CashTender)
  | { says: 'too-little'; missingMinor: number }
  | { says: 'no-amount' }

/** Nothing typed means the exact sum. @param spareMinor change that the cashier still holds, which pays first */
export function typedTender(
  typed: string,
  exactMinor: number,
  currency: string,
  spareMinor = 0,
): TypedTender {
  const totalMinor = inCash(exactMinor, currency) - spareMinor
  const tenderedMinor = typed === '' ? Math.max(0, totalMinor) : typedMinor(typed, currency)
  // Zeros in front come from a card's code that the scanner has sent too slowly.
  if (tenderedMinor === undefined || /^0\d/.test(typed)) return { says: 'no-amount' }
  if (tenderedMinor < totalMinor) return { says: 'too-little', missingMinor: totalMinor - tenderedMinor }
  return { says: 'enough', tenderedMinor, changeMinor: tenderedMinor - totalMinor }
}

/** `typed` after one more key; unchanged when the result could not become an amount of this currency. */
export function typedNext(typed: string, key: string, currency: string): string {
  const next = typed + key
  return typedMinor(next, currency) === undefined ? typed : next
}
