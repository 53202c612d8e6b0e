import { isForAnybody } from '../halls/seating-blocks'
import { type AvailableBlock, freeBlocks, leastCost, type SeatRun, runsOf, type SeatedPart, take } from './free-seats'
import { type BestGroup, groupOf } from './seat-group'
import { splitRuns } from './split-group'

export type { SeatedPart } from './free-seats'
export type { BestGroup } from './seat-group'

export interface BestRequest {
  count: number
  /** The price zones that may be given. */
  zones: readonly string[]
  /** How many of the seats are wheelchair places (0). */
  wheelchairs?: number | undefined
  /** How many groups are looked for, at least 1. */
  most: number
}

/** Splits are for the last few seats and for large groups. The search for them stops at this many groups. */
const splitsAtMost = (count: number) => (count > 20 ? 3 : 8)

/**
 * The best groups of `count` free seats, best first: the seats that the next customers would get if each asked for
 * `count` in turn. So no two groups share a seat, and they can be taken in any order.
 *
 * A group's cost, in seat widths, is the mean distance of its seats from the best point of the venue (eight widths from
 * the stage, in line with its middle; sideways distance counts half), plus eight for each lone free seat that it leaves
 * beside it. So a single customer gets a lone seat if that is no worse. A gap in a row is an aisle, and seats across it
 * are not side by side. A better grade comes first, and restricted-view seats come last. Wheelchair places and the
 * companion seats beside them are given only on request.
 *
 * A group is split only when there are not enough seats side by side: over consecutive rows if one part of the venue has
 * room for all, otherwise over the fewest parts, near each other, with nobody alone if possible.
 *
 * The search visits the best blocks first, and stops when no remaining block can be better.
 * @returns fewer than `most` groups, or none, when the seats run out
 */
export function bestGroups(parts: readonly SeatedPart[], request: BestRequest): BestGroup[] {
  const { count, most, wheelchairs = 0 } = request
  const blocks = freeBlocks(parts, request.zones, (part, slot) => wheelchairs > 0 && part.isFree(slot))
  const { runs: together, looked } = sideBySide(blocks, request)
  const groups = together.map(run => groupOf([run]))
  while (groups.length < Math.min(most, splitsAtMost(count))) {
    const runs = splitRuns(looked, count, wheelchairs)
    if (!runs) break
    for (const run of runs) take(run)
    groups.push(groupOf(runs))
  }
  return groups
}

/** A group with at least this fraction of the best score is just as good to a customer. */
const asGoodFrom = 0.95

/** The first of `ranked` and the groups that are about as good: split no further, and with nearly its score. */
export function aboutAsGood(ranked: readonly BestGroup[]): BestGroup[] {
  const [best] = ranked
  if (!best) return []
  return ranked.filter(group => isAsParted(group, best) && group.score >= asGoodFrom * best.score)
}

/** Whether two groups have the same number of pieces, in the same number of parts of the venue. */
export const isAsParted = (a: BestGroup, b: BestGroup) => a.pieces === b.pieces && a.patches === b.patches

/** Counts each area's free ordinary seats and wheelchair places in these zones, side by side or not. */
export function leftOf(
  parts: readonly SeatedPart[],
  zones: readonly string[],
): Map<string, { seats: number; wheelchairs: number }> {
  return new Map(
    parts.map(({ areaId, section, isFree }) => {
      const free = section.rows.flatMap(row =>
        row.seats.filter(seat => zones.includes(seat.zone) && isFree(seat.slot)),
      )
      const seats = free.filter(({ kind }) => isForAnybody(kind)).length
      return [areaId, { seats, wheelchairs: free.filter(({ kind }) => kind === 'wheelchair').length }]
    }),
  )
}

/** `looked`: the blocks that were looked at; all of them when fewer than `most` runs were found. */
function sideBySide(
  blocks: Iterator<AvailableBlock>,
  { count, most, wheelchairs = 0 }: BestRequest,
): { runs: SeatRun[]; looked: AvailableBlock[] } {
  const runs: SeatRun[] = []
  const looked: AvailableBlock[] = []
  /** The best run of each block that was looked at. */
  const open: SeatRun[] = []
  const look = (of: AvailableBlock) => {
    const run = cheapest(runsOf(of, count, wheelchairs))
    if (run) open.push(run)
  }
  let next = blocks.next()
  while (runs.length < most) {
    const best = cheapest(open)
    if (!next.done && !(best && best.cost <= leastCost(next.value.block, count))) {
      looked.push(next.value)
      look(next.value)
      next = blocks.next()
      continue
    }
    if (!best) break
    runs.push(best)
    open.splice(open.indexOf(best), 1)
    take(best)
    look(best.of)
  }
  return { runs, looked }
}

function cheapest(runs: Iterable<SeatRun>): SeatRun | undefined {
  let best: SeatRun | undefined
  for (const run of runs) if (!best || run.cost < best.cost) best = run
  return best
}
