import { distance } from '../halls/seating-blocks'
import { type EventSeat, isWheelchair, slotKey } from './seating'

/** Customers on one order who sit together, at least one of whom loses their seat. */
export interface SeatedParty {
  /** This id changes whenever the party's seats change. */
  partyId: string
  orderId: string
  /** The party's seats on the old plan. */
  seats: readonly EventSeat[]
  /** The seats that the party could keep, as defined on the new plan. */
  staying: readonly EventSeat[]
  /** The order's former seats. They are never reassigned to the order, so that its history stays unambiguous. */
  had: ReadonlySet<string>
}

/** Seats within this many pitches count as neighbours, whether side by side, front to back or diagonally. */
const togetherWithin = 1.9

function sitTogether(a: EventSeat, b: EventSeat): boolean {
  if (a.areaId !== b.areaId) return false
  if (a.isAtTable || b.isAtTable) return a.row === b.row
  const isPair = a.seat.companionOf === b.slot || b.seat.companionOf === a.slot
  return isPair || distance(a.seat, b.seat) < togetherWithin * Math.max(a.pitch, b.pitch)
}

/** Splits seats into groups that sit together, each sorted by row and then from left to right. */
export function groupsOf(seats: readonly EventSeat[], areLinked = sitTogether): EventSeat[][] {
  const left = new Set(seats)
  const groups: EventSeat[][] = []
  for (const first of left) {
    left.delete(first)
    const group = [first]
    for (const member of group)
      for (const other of left) if (areLinked(member, other) && left.delete(other)) group.push(other)
    groups.push(group.sort((a, b) => (a.row === b.row ? a.seat.x - b.seat.x : a.seat.y - b.seat.y)))
  }
  return groups
}

/** The number of separate stretches that these seats form. */
export const stretchesOf = (seats: readonly EventSeat[]): number =>
  groupsOf(seats, (a, b) => a.row === b.row && sitTogether(a, b)).length

/**
 * The parties among an order's seats.
 * @param kept returns the seat on the new plan, if the customer can keep it
 */
export function partiesOf(
  order: Pick<SeatedParty, 'orderId' | 'seats' | 'had'>,
  kept: (seat: EventSeat) => EventSeat | undefined,
): SeatedParty[] {
  if (order.seats.every(kept)) return []
  return groupsOf(order.seats).flatMap(seats => {
    const staying = seats.flatMap(seat => kept(seat) ?? [])
    const partyId = [order.orderId, ...seats.map(slotKey)].join(' ')
    return staying.length < seats.length ? [{ ...order, partyId, seats, staying }] : []
  })
}

/** Puts the parties that are hardest to seat first: wheelchair users, then parties that keep some seats, then large parties. */
export function inSeatingOrder(parties: readonly SeatedParty[]): SeatedParty[] {
  const urgency = ({ seats, staying }: SeatedParty) =>
    2 * Number(seats.some(isWheelchair)) + Math.sign(staying.length)
  return parties.toSorted(
    (a, b) => urgency(b) - urgency(a) || b.seats.length - a.seats.length || (a.partyId < b.partyId ? -1 : 1),
  )
}
