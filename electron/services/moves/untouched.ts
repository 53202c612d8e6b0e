import type { Slot } from '#shared/moves/seating'
import { rangesOf, type SlotRange } from '#shared/selling/block'
import type { Compare } from '../../cluster/etcd/model'
import { claimKey } from '../../data/keyspace'

/** How many ranges of claims one transaction compares. */
const rangesAtMost = 16

/**
 * Compares that no claim on these places was made or changed after `revision`. Sales of other seats can go on meanwhile,
 * except between places that had to be joined into one range. A range does not notice a deleted claim: whoever moves a
 * ticket must also compare its order.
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

/** Runs of different areas count as furthest apart. */
const gapBetween = (a: SlotRange | undefined, b: SlotRange | undefined) =>
  a && b && a.areaId === b.areaId ? b.first - a.last : 1_000_000
