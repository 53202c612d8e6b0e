/**
 * The smallest value that is greater than or equal to at least `share` of all values (nearest rank).
 * @throws RangeError if there are no values.
 */
export function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b)
  const value = sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)]
  if (value === undefined) throw new RangeError('Nothing was measured')
  return value
}
