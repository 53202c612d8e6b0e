import { piecesOf } from './pieces'

/** If a currency's notes are unknown, no amount is flagged as too large. */
const largestNoteMinor = (currency: string) => piecesOf(currency)[0] ?? Number.POSITIVE_INFINITY

/** Whether the change is so large that the customer would have handed over at least one note unnecessarily. */
export const isOddChange = (changeMinor: number, currency: string): boolean =>
  changeMinor >= largestNoteMinor(currency)

/** Whether the change left behind by a customer suggests a mistyped amount, such as 500 for 50. */
export const isOddKeptChange = (changeMinor: number, cashMinor: number, currency: string): boolean =>
  isOddChange(changeMinor, currency) ||
  (isOddChange(5 * changeMinor, currency) && changeMinor < cashMinor && changeMinor > 0.8 * cashMinor)

/**
 * Whether a float is less than half or more than twice the usual float. If there is no usual float, the limit is ten of
 * the largest notes.
 */
export function isOddFloat(floatMinor: number, usualMinor: number | undefined, currency: string): boolean {
  if (!usualMinor) return floatMinor >= 10 * largestNoteMinor(currency)
  return floatMinor < usualMinor / 2 || floatMinor > 2 * usualMinor
}
