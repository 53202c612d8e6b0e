import type { HistoryPoint } from './contract'

/** A disk sync (p99) above this is slow. It is the threshold of etcd's own alert. */
export const slowFsyncMs = 500

export const slotMs = 10_000
const slotsKept = 360

/** Appends the `newer` points, which replace their earlier versions, and drops those that are over an hour old. */
export function withPoints(known: readonly HistoryPoint[], newer: readonly HistoryPoint[]): HistoryPoint[] {
  const [first, last] = [newer.at(0), newer.at(-1)]
  if (!first || !last) return [...known]
  return [...known.filter(({ slot }) => slot < first.slot && slot > last.slot - slotsKept), ...newer]
}
