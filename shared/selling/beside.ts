import { isForAnybody } from '../halls/seat-kind'
import type { Seat as PlanSeat } from '../halls/venue'
import type { Place } from '../orders/order'
import {
  type AvailableBlock,
  aloneBeside,
  aloneCost,
  freeBlocks,
  middleOf,
  type SeatedPart,
  type SeatSpan,
  seatsOf,
  take,
} from './free-seats'
import { splitSeats } from './split-group'

type SeatRef = Pick<Place, 'areaId' | 'slot'>

/** Seats for people joining a party that is already seated. */
export interface AdjacentSeats {
  seats: readonly (SeatRef & { zone: string })[]
  /** How many of the seats are side by side with the party. The others are as near as possible. */
  beside: number
}

/**
 * Finds `count` available seats for people joining a party, on either side of its seats, and avoids leaving single seats
 * if possible. Anyone who does not fit there is seated as near as possible.
 * @param ownSeats the party's seats. A party that sits in several places is extended where there is room for everyone
 * @returns undefined if there are not enough seats
 */
export function besideOf(
  parts: readonly SeatedPart[],
  ownSeats: readonly SeatRef[],
  { count, zones }: { count: number; zones: readonly string[] },
): AdjacentSeats | undefined {
  const areas = new Set(ownSeats.map(({ areaId }) => areaId))
  const isOwn = ({ areaId }: SeatedPart, slot: number) =>
    ownSeats.some(seat => seat.areaId === areaId && seat.slot === slot)
  const all = [...freeBlocks(parts, zones, isOwn)]
  const pieces = all.filter(({ areaId }) => areas.has(areaId)).flatMap(of => piecesOf(of, ownSeats))
  // A companion seat is only given to the party that has its wheelchair space.
  const mayBeGiven = ({ kind, companionOf }: PlanSeat) =>
    isForAnybody(kind) || (kind === 'companion' && ownSeats.some(({ slot }) => slot === companionOf))
  let best: Growth | undefined
  for (const piece of pieces) {
    const growth = grow(piece, count, mayBeGiven)
    if (!growth) continue
    if (!best || growth.added > best.added || (growth.added === best.added && growth.cost < best.cost))
      best = growth
  }
  if (!best) return undefined
  const { piece, before, behind, added } = best
  take(before)
  take(behind)
  const others = added < count ? splitSeats(all, count - added, middleOf(piece)) : []
  return others && { beside: added, seats: [before, behind, ...others].flatMap(placesOf) }
}

function placesOf(span: SeatSpan) {
  return seatsOf(span).map(({ slot, zone }) => ({ areaId: span.of.areaId, slot, zone }))
}

/** The spans of a block in which the party sits side by side. */
function piecesOf(of: AvailableBlock, ownSeats: readonly SeatRef[]): SeatSpan[] {
  const isIn = (n: number) =>
    ownSeats.some(({ areaId, slot }) => areaId === of.areaId && slot === of.block.seats[n]?.slot)
  const pieces: SeatSpan[] = []
  for (let start = 0; start < of.block.seats.length; start++) {
    let count = 0
    while (isIn(start + count)) count++
    if (count > 0) pieces.push({ of, start, count })
    start += count
  }
  return pieces
}

interface Growth {
  piece: SeatSpan
  /** The seats added at each end. */
  before: SeatSpan
  behind: SeatSpan
  added: number
  cost: number
}

/** The best way to add up to `count` seats to a piece, at either end. */
function grow(piece: SeatSpan, count: number, mayBeGiven: (seat: PlanSeat) => boolean): Growth | undefined {
  const { of, start, count: length } = piece
  const isFree = (n: number) => {
    const seat = of.block.seats[n]
    return of.wanted[n] === true && seat !== undefined && mayBeGiven(seat)
  }
  const room = (from: number, step: number) => {
    let seats = 0
    while (isFree(from + seats * step)) seats++
    return seats
  }
  const end = start + length
  const rooms = { before: room(start - 1, -1), behind: room(end, 1) }
  const added = Math.min(count, rooms.before + rooms.behind)
  let best: Growth | undefined
  for (let left = Math.max(0, added - rooms.behind); left <= Math.min(rooms.before, added); left++) {
    const before = { of, start: start - left, count: left }
    const behind = { of, start: end, count: added - left }
    const costs = of.block.costs.slice(before.start, end + behind.count)
    const cost =
      costs.reduce((sum, each) => sum + each, 0) / costs.length +
      aloneCost * aloneBeside(of, before.start, end + behind.count)
    if (!best || cost < best.cost) best = { piece, before, behind, added, cost }
  }
  return best
}
