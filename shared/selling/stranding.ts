import type { Seat } from '../halls/venue'
import { type AvailableBlock, freeBlocks, runsOf, type SeatedPart, seatsOf } from './free-seats'

interface AreaSlot {
  areaId: string
  slot: number
}

/** A customer's finished choice of seats for one performance. */
export interface SeatChoice {
  chosen: readonly AreaSlot[]
  /** The seats that were in the basket before this choice. */
  held: readonly AreaSlot[]
  /** The price zones of the chosen ticket types. A seat at another price is no alternative. */
  zones: readonly string[]
}

/** The single seat that a choice would leave. */
export interface StrandedSeat {
  areaId: string
  row: string
  seat: Seat
}

/** The available seats that have no available neighbour once `taken` are gone. A table has no ends. */
function loneSeats({ block, free }: AvailableBlock, taken: readonly Seat[]): Seat[] {
  const left = block.seats.map((seat, n) => free[n] && !taken.includes(seat))
  const isLeft = (n: number) => (block.isTable ? left.at(n % left.length) : left[n])
  return block.seats.filter((_, n) => left[n] && !isLeft(n - 1) && !isLeft(n + 1))
}

/**
 * Finds a single seat that a choice would leave although the customer could avoid it, either by moving along the row or by
 * seating the whole party together elsewhere. A customer who only gives up seats is never asked to move to new ones, and a
 * party with a wheelchair is never asked to move at all. Gaps that exist already, even beside the basket, do not count.
 * @param parts the auditorium, in which the `held` seats count as available
 */
export function strandedSeat(parts: readonly SeatedPart[], choice: SeatChoice): StrandedSeat | undefined {
  const { chosen, held, zones } = choice
  const blocks = [...freeBlocks(parts, zones)]
  const among = (places: readonly AreaSlot[], { areaId, block }: AvailableBlock) =>
    block.seats.filter(seat => places.some(({ areaId: id, slot }) => slot === seat.slot && id === areaId))
  const party = blocks.flatMap(of => among(chosen, of))
  // A wheelchair space that replaces other seats is in no block.
  if (party.length < chosen.length || party.some(({ kind }) => kind === 'wheelchair')) return undefined

  function strandedBy(of: AvailableBlock, taken: readonly Seat[]): Seat | undefined {
    const before = [...loneSeats(of, []), ...loneSeats(of, among(held, of))]
    return loneSeats(of, taken).find(seat => !before.includes(seat))
  }

  const isGivingUp = blocks.every(of => among(chosen, of).every(seat => among(held, of).includes(seat)))
  const acceptsPoorView = party.some(({ kind }) => kind === 'restricted-view')
  const isAsGood = (of: AvailableBlock, seat: Seat) =>
    isGivingUp ? among(held, of).includes(seat) : acceptsPoorView || seat.kind !== 'restricted-view'
  const hasRoom = (of: AvailableBlock, count: number) =>
    [...runsOf(of, count, 0)]
      .map(seatsOf)
      .some(seats => seats.every(seat => isAsGood(of, seat)) && !strandedBy(of, seats))

  for (const of of blocks) {
    const own = among(chosen, of)
    const seat = own.length > 0 && strandedBy(of, own)
    if (seat && (hasRoom(of, own.length) || blocks.some(other => hasRoom(other, party.length))))
      return { areaId: of.areaId, row: of.block.row, seat }
  }
  return undefined
}
