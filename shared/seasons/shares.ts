import { sum } from '../orders/worth'

/**
 * Splits an amount in proportion to `weights`, to the cent. Leftover cents go to the largest remainders, with ties going
 * to the first. If all weights are zero, the split is even.
 */
export function sharesOf(totalMinor: number, weights: readonly number[]): number[] {
  const parts = (sum(weights) > 0 ? weights : weights.map(() => 1)).map(BigInt)
  const whole = parts.reduce((all, part) => all + part, 0n)
  const exact = parts.map(part => part * BigInt(totalMinor))
  const shares = exact.map(share => Number(share / whole))
  const favoured = [...exact.entries()]
    .sort(([, one], [, other]) => Number((other % whole) - (one % whole)))
    .slice(0, totalMinor - sum(shares))
  return shares.map((share, n) => share + Number(favoured.some(([at]) => at === n)))
}
