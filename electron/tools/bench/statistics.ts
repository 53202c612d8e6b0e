/** A median and its confidence interval of at least 95 %. Fewer than six values give only their range. */
export interface Estimate {
  median: number
  low: number
  high: number
}

/**
 * The smallest value that is greater than or equal to at least `share` of all values (nearest rank).
 * @throws RangeError if there are no values.
 */
export function percentile(values: readonly number[], share: number): number {
  const value = values.toSorted((a, b) => a - b)[Math.max(0, Math.ceil(values.length * share) - 1)]
  if (value === undefined) throw new RangeError('Nothing was measured')
  return value
}

/** Takes the interval from order statistics, assuming nothing about the distribution. Rounds to four digits. */
export function estimate(values: readonly number[]): Estimate {
  const sorted = [...values].sort((a, b) => a - b)
  const rank = intervalRank(sorted.length)
  const at = (index: number) => sorted[index] ?? Number.NaN
  const middle = sorted.length / 2
  const median = (at(Math.ceil(middle) - 1) + at(Math.floor(middle))) / 2
  return {
    median: fourDigits(median),
    low: fourDigits(at(rank)),
    high: fourDigits(at(sorted.length - 1 - rank)),
  }
}

/**
 * How many values can be left out at each end. The number of values below the true median is binomial with p = ½, so
 * leaving out `rank` values at each end misses the median with probability 2·P(X ≤ rank − 1) (David & Nagaraja, "Order
 * Statistics", 7.1).
 */
function intervalRank(count: number): number {
  let probability = 0.5 ** count
  let missed = 2 * probability
  if (missed > 0.05) return 0
  for (let rank = 1; ; rank++) {
    probability *= (count - rank + 1) / rank
    missed += 2 * probability
    if (missed > 0.05) return rank - 1
  }
}

function fourDigits(value: number): number {
  return Number(value.toPrecision(4))
}
