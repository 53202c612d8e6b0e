import type { Slot } from '#shared/moves/seating'
import { rangesOf, type SlotRange } from '#shared/selling/block'
import type { Compare } from '../../cluster/etcd/model'
import { claimKey } from '../../data/keyspace'

/** The maximum number of claim ranges compared in one transaction. */
const rangesAtMost = 16

/**
 * Asserts that no claim on these places was created or changed after `revision`. Other seats can still be sold
 * concurrently, except between places that had to be merged into one range. A range compare does not detect deleted
 * claims, so a caller that moves a ticket must also compare its order.
 */
export function noNewClaims(
  { eventId, revision }: { eventId: string; revision: number },
  seats: readonly Slot[],
  wholeAreas: readonly string[],
): Compare[] {
  const keyOf = (areaId: string, slot: number) => claimKey({ eventId, areaId, slot })
  const sorted = seats.toSorted((a, b) =>
    a.areaId === b.areaId ? a.slot - b.slot : a.areaId < b.areaId ? -1 : 1,
  )
  const runs = [...rangesOf(sorted), ...wholeAreas.map(areaId => ({ areaId, first: 0, last: 999_999 }))]
    .map(run => ({ ...run, from: keyOf(run.areaId, run.first), to: `${keyOf(run.areaId, run.last)}\0` }))
    .sort((a, b) => (a.from < b.from ? -1 : 1))
  const gapBefore = (n: number) => gapBetween(runs[n - 1], runs[n])
  const starts = new Set([...runs.keys()].sort((a, b) => gapBefore(b) - gapBefore(a)).slice(0, rangesAtMost))
  const ranges: { key: string; rangeEnd: string }[] = []
  for (const [n, { from, to }] of runs.entries()) {
    const last = ranges.at(-1)
    if (!last || starts.has(n)) ranges.push({ key: from, rangeEnd: to })
    else if (to > last.rangeEnd) last.rangeEnd = to
  }
  return ranges.map(range => ({ ...range, target: 'mod', is: '<', revision: revision + 1 }))
}

/** Ranges in different areas are treated as furthest apart. */
const gapBetween = (a: SlotRange | undefined, b: SlotRange | undefined) =>
  a && b && a.areaId === b.areaId ? b.first - a.last : 1_000_000
