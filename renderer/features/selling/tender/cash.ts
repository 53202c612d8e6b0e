import { typedMinor } from '#shared/base/money'
import { inCash } from '../../../stores/terminal'
import type { CashTender } from '../../../ui/quick-notes'

/** How the typed cash compares with the total. */
export type TypedTender =
  | ({ says: 'enough' } & CashTender)
  | { says: 'too-little'; missingMinor: number }
  | { says: 'no-amount' }

/** Empty input means the exact total. @param spareMinor change that the cashier still holds, which is applied first */
export function typedTender(
  typed: string,
  exactMinor: number,
  currency: string,
  spareMinor = 0,
): TypedTender {
  const totalMinor = inCash(exactMinor, currency) - spareMinor
  const tenderedMinor = typed === '' ? Math.max(0, totalMinor) : typedMinor(typed, currency)
  // Leading zeros indicate a card code that the scanner sent too slowly.
  if (tenderedMinor === undefined || /^0\d/.test(typed)) return { says: 'no-amount' }
  if (tenderedMinor < totalMinor) return { says: 'too-little', missingMinor: totalMinor - tenderedMinor }
  return { says: 'enough', tenderedMinor, changeMinor: tenderedMinor - totalMinor }
}

/** Appends a key to `typed`, unless the result could not become a valid amount in this currency. */
export function typedNext(typed: string, key: string, currency: string): string {
  const next = typed + key
  return typedMinor(next, currency) === undefined ? typed : next
}
