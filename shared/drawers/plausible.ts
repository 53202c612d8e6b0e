import { piecesOf } from './pieces'

/** Where a currency's notes are not known, no sum is doubted for its size. */
const largestNoteMinor = (currency: string) => piecesOf(currency)[0] ?? Number.POSITIVE_INFINITY

/** Whether the change is so large that the customer would have handed over at least one note for nothing. */
export const isOddChange = (changeMinor: number, currency: string): boolean =>
  changeMinor >= largestNoteMinor(currency)

/** Whether change that a guest leaves may come of mistyped cash, such as 500 for 50. */
export const isOddKeptChange = (changeMinor: number, cashMinor: number, currency: string): boolean =>
  isOddChange(changeMinor, currency) ||
  (isOddChange(5 * changeMinor, currency) && changeMinor < cashMinor && changeMinor > 0.8 * cashMinor)

/** Whether a float is less than half or more than twice the usual one. Without a usual one: ten of the largest notes. */
export function isOddFloat(floatMinor: number, usualMinor: number | undefined, currency: string): boolean {
  if (!usualMinor) return floatMinor >= 10 * largestNoteMinor(currency)
  return floatMinor < usualMinor / 2 || floatMinor > 2 * usualMinor
}
