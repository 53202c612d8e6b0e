import { isForAnybody } from '../halls/seat-kind'
import {
  type AvailableBlock,
  freeBlocks,
  leastCost,
  runsOf,
  type SeatedPart,
  type SeatRun,
  take,
} from './free-seats'
import { type BestGroup, groupOf } from './seat-group'
import { splitRuns } from './split-group'

export type { SeatedPart } from './free-seats'
export type { BestGroup } from './seat-group'

export interface BestRequest {
  count: number
  /** The price zones to choose from. */
  zones: readonly string[]
  /** How many of the seats must be wheelchair spaces. Defaults to 0. */
  wheelchairs?: number | undefined
  /** The maximum number of groups to find, at least 1. */
  most: number
}

/** The maximum number of split groups to search for. Splits are only needed for the last few seats and for large groups. */
const splitsAtMost = (count: number) => (count > 20 ? 3 : 8)

/**
 * The best groups of `count` available seats, best first. These are the seats that the next customers would get if each
 * asked for `count` in turn. No two groups share a seat, so they can be taken in any order.
 *
 * A group's cost, in seat widths, is the mean distance of its seats from the best point in the auditorium. That point is
 * on the stage's centre line, eight widths from the stage, and sideways distance counts half. Each lone seat left beside
 * the group adds eight to the cost. A single customer therefore gets a lone seat if that is no worse. A gap in a row is
 * an aisle, and seats across it are not side by side. Better grades come first, and restricted-view seats come last.
 * Wheelchair spaces and their companion seats are given only on request.
 *
 * A group is split only when there are not enough seats side by side. It is spread over consecutive rows if one part of
 * the auditorium has room for everyone. Otherwise it is spread over as few nearby parts as possible. Nobody is seated
 * alone if that can be avoided.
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

/** The first group in `ranked`, plus any group that scores almost as well and is not split any further. */
export function aboutAsGood(ranked: readonly BestGroup[]): BestGroup[] {
  const [best] = ranked
  if (!best) return []
  return ranked.filter(group => isAsParted(group, best) && group.score >= asGoodFrom * best.score)
}

/** Whether two groups have the same number of pieces, in the same number of parts of the auditorium. */
export const isAsParted = (a: BestGroup, b: BestGroup) => a.pieces === b.pieces && a.patches === b.patches

/** Counts each area's available ordinary seats and wheelchair spaces in these zones, whether adjacent or not. */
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

/** `looked` lists the blocks that were searched. If fewer than `most` runs were found, it lists every block. */
function sideBySide(
  blocks: Iterator<AvailableBlock>,
  { count, most, wheelchairs = 0 }: BestRequest,
): { runs: SeatRun[]; looked: AvailableBlock[] } {
  const runs: SeatRun[] = []
  const looked: AvailableBlock[] = []
  /** The best run in each block searched so far. */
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
