import { isForAnybody } from '../halls/seat-kind'
import { distance, type Point } from '../halls/seating-blocks'
import { type AvailableBlock, middleOf, runsOf, type SeatRun, type SeatSpan, take } from './free-seats'
import { type Neighbours, neighboursOf, patchesOf } from './patches'
import { spreadOf } from './seat-group'

/** Available ordinary seats, some or all of which can go to a group. */
interface SeatingSpace {
  length: number
  middle: Point
  /** The mean distance of these seats from the best point in the auditorium. */
  cost: number
}

/** A maximal span of adjacent available seats. */
interface CandidateSpan extends SeatingSpace, SeatSpan {}

/** Stretches in consecutive rows, with no aisle between them. */
interface Patch extends SeatingSpace {
  /** Longest first. */
  stretches: readonly CandidateSpan[]
  neighbours: Neighbours<CandidateSpan>
  /** The cost of the patch's best stretch. */
  lowestCost: number
}

/** How many patches are tried in each area, counting only those with room for the whole group. */
const patchesTried = 3
/** How many centres to try when splitting a group. */
const centresTried = 8
/** The cost, in seat widths, of seating someone alone. */
const alonePersonCost = 12

/**
 * Finds seats for `count` people who cannot all sit side by side. Uses consecutive rows if one part of the auditorium has
 * room for everyone, and otherwise as few nearby parts as possible. Nobody is seated alone if that can be avoided.
 * Wheelchair users keep as many of their party beside them as will fit.
 * @returns undefined if there are not enough seats in total
 */
export function splitRuns(
  blocks: readonly AvailableBlock[],
  count: number,
  wheelchairs: number,
): SeatRun[] | undefined {
  return wheelchairs === 0 ? splitSeats(blocks, count) : aroundWheelchairs(blocks, count, wheelchairs)
}

/** @param near where the rest of the group is */
export function splitSeats(
  blocks: readonly AvailableBlock[],
  count: number,
  near?: Point,
): SeatRun[] | undefined {
  let best: SplitSeating | undefined
  const patches: Patch[] = []
  for (const { lowestCost, blocks: own } of byArea(blocks)) {
    // The group fits into one part of the auditorium, and no remaining area can be better.
    if (best && best.cost <= apartCost + lowestCost) return best.runs
    const found = patchesIn(own)
    patches.push(...found)
    const rooms = found.filter(({ length }) => length >= count)
    for (const patch of rooms.sort((a, b) => a.lowestCost - b.lowestCost).slice(0, patchesTried))
      best = better(best, seatedIn(patch, count, near), near)
  }
  if (best) return best.runs
  for (const chosen of fewestRooms(patches, count, near)) {
    let rest = count
    const runs = chosen.flatMap(patch => {
      const size = Math.min(patch.length, rest)
      rest -= size
      return seatedIn(patch, size, near ?? chosen[0]?.middle)
    })
    best = better(best, runs, near)
  }
  return best?.runs
}

interface SplitSeating {
  runs: SeatRun[]
  cost: number
}

function better(
  best: SplitSeating | undefined,
  runs: SeatRun[],
  near: Point | undefined,
): SplitSeating | undefined {
  if (runs.length === 0) return best
  const cost = costOf(runs, near)
  return best && best.cost <= cost ? best : { runs, cost }
}

/** The blocks by area; the area with the best seat comes first. */
function byArea(blocks: readonly AvailableBlock[]): { lowestCost: number; blocks: AvailableBlock[] }[] {
  const areas = new Map<string, { lowestCost: number; blocks: AvailableBlock[] }>()
  for (const of of blocks) {
    const { lowestCost } = of.block
    const area = areas.get(of.areaId)
    if (!area) areas.set(of.areaId, { lowestCost, blocks: [of] })
    else {
      area.blocks.push(of)
      area.lowestCost = Math.min(area.lowestCost, lowestCost)
    }
  }
  return [...areas.values()].sort((a, b) => a.lowestCost - b.lowestCost)
}

function patchesIn(blocks: readonly AvailableBlock[]): Patch[] {
  const neighbours = neighboursOf(blocks.flatMap(of => [...stretchesOf(of)]))
  return patchesOf(neighbours).map(stretches => patchOf(stretches, neighbours))
}

function* stretchesOf(of: AvailableBlock): Generator<CandidateSpan> {
  const { block, wanted } = of
  let sum = { length: 0, cost: 0, x: 0, y: 0 }
  for (let n = 0; n <= wanted.length; n++) {
    const seat = block.seats[n]
    if (wanted[n] && seat && isForAnybody(seat.kind)) {
      sum.length++
      sum.cost += block.costs[n] ?? 0
      sum.x += seat.x
      sum.y += seat.y
      continue
    }
    const { length, cost, x, y } = sum
    if (length === 0) continue
    const middle = { x: x / length, y: y / length }
    yield { of, start: n - length, count: length, length, cost: cost / length, middle }
    sum = { length: 0, cost: 0, x: 0, y: 0 }
  }
}

function patchOf(stretches: readonly CandidateSpan[], neighbours: Neighbours<CandidateSpan>): Patch {
  const length = stretches.reduce((sum, stretch) => sum + stretch.length, 0)
  const mean = (of: (own: CandidateSpan) => number) =>
    stretches.reduce((sum, stretch) => sum + of(stretch) * stretch.length, 0) / length
  return {
    stretches: [...stretches].sort((a, b) => b.length - a.length),
    neighbours,
    length,
    lowestCost: Math.min(...stretches.map(stretch => stretch.cost)),
    cost: mean(stretch => stretch.cost),
    middle: { x: mean(stretch => stretch.middle.x), y: mean(stretch => stretch.middle.y) },
  }
}

/**
 * Yields the smallest sets of `rooms` that hold `count` seats, each built around a different centre. The best rooms are
 * tried as centres, and so is the largest room, which always gives a result.
 */
function* fewestRooms<R extends SeatingSpace>(
  rooms: readonly R[],
  count: number,
  near?: Point,
): Generator<R[]> {
  const largestFirst = [...rooms].sort((a, b) => b.length - a.length)
  const pieces = fewestPieces(largestFirst, count)
  if (pieces === undefined) return
  const distanceOf = (room: R) => room.cost + (near ? distance(near, room.middle) : 0)
  const least = count - lengthOf(largestFirst, pieces - 1, [])
  const [largest, ...others] = largestFirst.filter(room => room.length >= least)
  const centres = [largest, ...others.sort((a, b) => distanceOf(a) - distanceOf(b)).slice(0, centresTried)]
  for (const centre of centres) {
    const chosen = centre && gather(largestFirst, centre, pieces, count)
    if (chosen) yield chosen
  }
}

function fewestPieces(largestFirst: readonly SeatingSpace[], count: number): number | undefined {
  let seats = 0
  for (const [n, { length }] of largestFirst.entries()) {
    seats += length
    if (seats >= count) return n + 1
  }
  return undefined
}

/** The number of seats in the `pieces` largest rooms, ignoring those in `without`. */
function lengthOf(
  largestFirst: readonly SeatingSpace[],
  pieces: number,
  without: readonly SeatingSpace[],
): number {
  let seats = 0
  let left = pieces
  for (const room of largestFirst) {
    if (left === 0) break
    if (without.includes(room)) continue
    seats += room.length
    left--
  }
  return seats
}

/**
 * Picks at most `pieces` rooms for `count` people. Starts at `centre` and keeps adding the nearest room that still allows
 * everyone to be seated.
 */
function gather<R extends SeatingSpace>(
  rooms: readonly R[],
  centre: R,
  pieces: number,
  count: number,
): R[] | undefined {
  const chosen = [centre]
  let rest = count - centre.length
  while (rest > 0) {
    const least = rest - lengthOf(rooms, pieces - chosen.length - 1, chosen)
    let nearest: { room: R; away: number } | undefined
    for (const room of rooms) {
      if (room.length < least || chosen.length === pieces || chosen.includes(room)) continue
      const away = distance(centre.middle, room.middle)
      if (!nearest || away < nearest.away) nearest = { room, away }
    }
    if (!nearest) return undefined
    chosen.push(nearest.room)
    rest -= nearest.room.length
  }
  return chosen
}

/** The best seats for `count` people within a patch that has room for them. */
function seatedIn({ stretches, neighbours }: Patch, count: number, near: Point | undefined): SeatRun[] {
  let best: SplitSeating | undefined
  const choices = [...fewestRooms(stretches, count, near), ...grown(stretches, neighbours, count, near)]
  for (const chosen of choices) {
    best = better(best, seated(chosen, count, near) ?? [], near)
  }
  return best?.runs ?? []
}

/** Grows sets of stretches row by row, starting from one stretch and always adding the nearest neighbour. */
function* grown(
  stretches: readonly CandidateSpan[],
  neighbours: Neighbours<CandidateSpan>,
  count: number,
  near?: Point,
): Generator<CandidateSpan[]> {
  const distanceOf = (stretch: CandidateSpan) => stretch.cost + (near ? distance(near, stretch.middle) : 0)
  const centres = [...stretches].sort((a, b) => distanceOf(a) - distanceOf(b)).slice(0, centresTried)
  for (const centre of centres) {
    const chosen = [centre]
    const edge = new Set<CandidateSpan>()
    let rest = count - centre.length
    for (let last: CandidateSpan | undefined = centre; last && rest > 0; ) {
      edge.delete(last)
      for (const own of neighbours.get(last) ?? []) if (!chosen.includes(own)) edge.add(own)
      last = undefined
      for (const own of edge)
        if (!last || distance(centre.middle, own.middle) < distance(centre.middle, last.middle)) last = own
      if (!last) break
      chosen.push(last)
      rest -= last.length
    }
    if (rest <= 0) yield chosen
  }
}

/**
 * The penalties, largest first, are for separate patches, for people who sit alone, and for distance from each other and
 * from the best point.
 */
function costOf(runs: readonly SeatRun[], near: Point | undefined): number {
  const count = runs.reduce((sum, run) => sum + run.count, 0)
  const alone = runs.filter(run => run.count === 1).length
  return (
    patchesOf(neighboursOf(runs)).length * apartCost +
    alone * alonePersonCost +
    runs.reduce((sum, run) => sum + run.cost * run.count, 0) / count +
    spreadOf(runs) +
    (near && runs[0] ? distance(near, middleOf(runs[0])) : 0)
  )
}

/** Larger than the width of any auditorium. */
const apartCost = 1_000

/** Places `count` people in the stretches, filling the first stretch. Nobody is seated alone if that can be avoided. */
function seated(
  stretches: readonly CandidateSpan[],
  count: number,
  near: Point | undefined,
): SeatRun[] | undefined {
  let rest = count
  const sizes = stretches.map(({ length }) => {
    const size = Math.min(length, rest)
    rest -= size
    return size
  })
  const loner = sizes.findIndex((size, n) => size === 1 && (stretches[n]?.length ?? 0) > 1)
  const giver = sizes.findIndex(size => size > 2)
  if (loner >= 0 && giver >= 0) {
    sizes[loner] = 2
    sizes[giver] = (sizes[giver] ?? 0) - 1
  }
  const centre = near ?? stretches[0]?.middle
  const runs: SeatRun[] = []
  for (const [n, stretch] of stretches.entries()) {
    const { of, start, length } = stretch
    let best: { run: SeatRun; cost: number } | undefined
    for (const run of runsOf(of, sizes[n] ?? 0, 0)) {
      if (run.start < start || run.start + run.count > start + length) continue
      const cost = run.cost + (centre ? distance(centre, middleOf(run)) : 0)
      if (!best || cost < best.cost) best = { run, cost }
    }
    if (!best) return undefined
    runs.push(best.run)
  }
  return runs
}

/**
 * Picks the wheelchair spaces and seats as many of the party beside them as will fit. The rest sit as near as possible.
 * If there are not enough adjacent wheelchair spaces, each space gets one companion until the companions run out.
 */
function aroundWheelchairs(
  blocks: readonly AvailableBlock[],
  count: number,
  wheelchairs: number,
): SeatRun[] | undefined {
  // Work on a copy, so that each piece can mark its seats as taken before the next is chosen.
  const copies = blocks.map(of => ({ ...of, free: [...of.free], wanted: [...of.wanted] }))
  const runs: SeatRun[] = []
  const place = (size: number, places: number): boolean => {
    const near = runs[0] && middleOf(runs[0])
    const run = nearestRun(copies, size, places, near)
    if (!run) return false
    take(run)
    runs.push(run)
    return true
  }
  const beside = () => {
    for (let size = count - 1; size >= wheelchairs; size--) if (place(size, wheelchairs)) return true
    for (let n = 0; n < wheelchairs; n++) {
      const company = count - wheelchairs - (seatedOn(runs) - n)
      if (!(company > 0 && place(2, 1)) && !place(1, 1)) return false
    }
    return true
  }
  if (!beside()) return undefined
  const rest = count - seatedOn(runs)
  const others = rest > 0 ? splitSeats(copies, rest, runs[0] && middleOf(runs[0])) : []
  if (!others) return undefined
  const original = (run: SeatRun): SeatRun => ({ ...run, of: blocks[copies.indexOf(run.of)] ?? run.of })
  return [...runs, ...others].map(original)
}

const seatedOn = (runs: readonly SeatRun[]) => runs.reduce((sum, run) => sum + run.count, 0)

function nearestRun(
  blocks: readonly AvailableBlock[],
  count: number,
  wheelchairs: number,
  near: Point | undefined,
): SeatRun | undefined {
  let best: { run: SeatRun; cost: number } | undefined
  for (const of of blocks)
    for (const run of runsOf(of, count, wheelchairs)) {
      const cost = run.cost + (near ? distance(near, middleOf(run)) : 0)
      if (!best || cost < best.cost) best = { run, cost }
    }
  return best?.run
}
