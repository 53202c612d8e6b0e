import { distance, type Point } from '../halls/seating-blocks'
import { groupsOf, type SeatedParty, stretchesOf } from './parties'
import { type EventSeat, isWheelchair, type Slot } from './seating'
import { leastDistance, middleOf, type SeatStretch } from './stretches'

/** New seats for a party, one per old seat and in the same order. Members who do not move keep their seats. */
export interface Proposal {
  seats: readonly EventSeat[]
  /** Everyone gets a seat of the same zone and kind as before. */
  isEqual: boolean
  /** The party sits as close together as before. */
  isTogether: boolean
  /** How far the party moves, in seat widths, plus a small penalty for each member who could have stayed. */
  cost: number
}

export interface NearestSeatSearch {
  party: SeatedParty
  /** The stretches of seats in the auditorium, starting with the one nearest to the party. */
  stretches: readonly SeatStretch[]
  isFree(seat: EventSeat): boolean
  equalOnly: boolean
}

/** The cost, in seat widths, of giving up a seat that could be kept. */
const leavingCost = 2

const isSame = (a: Slot, b: Slot) => a.slot === b.slot && a.areaId === b.areaId

/** A restricted view can be upgraded to a clear view, and anyone in a wheelchair user's party can take a companion seat. */
function isEqual({ seat: old }: EventSeat, { seat }: EventSeat): boolean {
  const isBetter = old.kind === 'restricted-view' && seat.kind === 'seat'
  return seat.zone === old.zone && (seat.kind === old.kind || seat.kind === 'companion' || isBetter)
}

const suits = (old: EventSeat, seat: EventSeat, equalOnly: boolean) =>
  isWheelchair(old) === isWheelchair(seat) && (!equalOnly || isEqual(old, seat))

/** A companion seat is only assigned together with its wheelchair space. */
const mayJoin = ({ areaId, seat }: EventSeat, others: readonly EventSeat[]) =>
  seat.kind !== 'companion' || others.some(one => one.areaId === areaId && one.slot === seat.companionOf)

/** Scores a set of new seats for a party. */
export function proposalOf(party: SeatedParty, seats: readonly EventSeat[]): Proposal {
  const isKept = (seat: EventSeat) => party.staying.includes(seat)
  const leaving = party.staying.filter(seat => !seats.includes(seat)).length
  return {
    seats,
    isEqual: party.seats.every((old, n) => seats[n] && (isKept(seats[n]) || isEqual(old, seats[n]))),
    isTogether: groupsOf(seats).length === 1 && stretchesOf(seats) <= stretchesOf(party.seats),
    cost: distance(middleOf(party.seats), middleOf(seats)) + leavingCost * leaving,
  }
}

/** The nearest run of adjacent seats. It can include seats that the party already has. */
export function nearestRow({ party, stretches, isFree, equalOnly }: NearestSeatSearch): Proposal | undefined {
  const size = party.seats.length
  const from = middleOf(party.seats)
  const own = new Set(party.staying)
  let best: Proposal | undefined
  for (const stretch of stretches) {
    if (best && leastDistance(stretch, from) >= best.cost) break
    if (stretch.seats.length < size) continue
    let usable = 0
    for (const [n, seat] of stretch.seats.entries()) {
      usable = own.has(seat) || isFree(seat) ? usable + 1 : 0
      if (usable < size) continue
      const row = stretch.seats.slice(n + 1 - size, n + 1)
      if (best && distance(middleOf(row), from) >= best.cost) continue
      const seats = sharedOut(party, row, equalOnly)
      const proposal = seats && proposalOf(party, seats)
      if (proposal && proposal.cost < (best?.cost ?? Number.POSITIVE_INFINITY)) best = proposal
    }
  }
  return best
}

/** Assigns each member a seat from `row`. Returns undefined if any member has no suitable seat. */
function sharedOut(
  party: SeatedParty,
  row: readonly EventSeat[],
  equalOnly: boolean,
): EventSeat[] | undefined {
  if (!row.every(seat => mayJoin(seat, row))) return undefined
  const open = row.filter(seat => !party.staying.includes(seat))
  const seats = party.seats.map(old => row.find(seat => isSame(seat, old)))
  const rounds = [
    (old: EventSeat, seat: EventSeat) => seat.seat.kind === old.seat.kind && isEqual(old, seat),
    (old: EventSeat, seat: EventSeat) => suits(old, seat, equalOnly),
  ]
  for (const fits of rounds)
    for (const [n, old] of party.seats.entries()) {
      const at = seats[n] ? -1 : open.findIndex(seat => fits(old, seat))
      if (at >= 0) [seats[n]] = open.splice(at, 1)
    }
  return seats.every(seat => seat !== undefined) ? seats : undefined
}

/** Members keep their seats where possible. The others get the nearest available seats, wherever those are. */
export function nearestSeats(search: NearestSeatSearch): Proposal | undefined {
  const { party, isFree, equalOnly } = search
  const seats = party.seats.map(old => party.staying.find(seat => isSame(seat, old)))
  const given = [...party.staying]
  const isGiven = new Set(given)
  const isOpen = (seat: EventSeat) =>
    !isGiven.has(seat) && isFree(seat) && !seat.sameSpot.some(spot => given.some(one => isSame(one, spot)))
  // Drop stretches with no open seats, so that a large group does not rescan them for every member.
  const open = new Set(search.stretches)
  const wheelchairsFirst = [...party.seats.entries()].sort(
    ([, a], [, b]) => Number(isWheelchair(b)) - Number(isWheelchair(a)),
  )
  for (const [n, old] of wheelchairsFirst) {
    if (seats[n]) continue
    const near = middleOf(given.length > 0 ? given : party.seats)
    const fits = (one: EventSeat) => suits(old, one, equalOnly) && mayJoin(one, given)
    const seat = nearestTo(near, open, isOpen, fits)
    if (!seat) return undefined
    seats[n] = seat
    given.push(seat)
    isGiven.add(seat)
  }
  return proposalOf(
    party,
    seats.filter(seat => seat !== undefined),
  )
}

type SeatPredicate = (seat: EventSeat) => boolean

function nearestTo(point: Point, stretches: Set<SeatStretch>, isOpen: SeatPredicate, fits: SeatPredicate) {
  let best: { seat: EventSeat; away: number } | undefined
  for (const stretch of stretches) {
    if (best && leastDistance(stretch, point) >= best.away) continue
    if (!stretch.seats.some(isOpen) && stretches.delete(stretch)) continue
    for (const seat of stretch.seats) {
      const away = distance(seat.seat, point)
      if ((!best || away < best.away) && fits(seat) && isOpen(seat)) best = { seat, away }
    }
  }
  return best?.seat
}
