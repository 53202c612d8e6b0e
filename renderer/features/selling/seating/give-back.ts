import type { TicketLine } from '#shared/orders/order'
import type { SeatGroupPart } from '#shared/selling/why-best'

/** The seat to release when one ticket of a price type is removed. */
export interface SeatRelease {
  drop: TicketLine
  /** A seat that stays and takes over the released seat's price type. */
  becomes?: { line: TicketLine; priceType: string }
}

/**
 * Chooses which seat to release so that the remaining seats stay together. This is an end seat of the smallest piece,
 * preferably one with the given price type. If the end seat has another price type, it is still released, and its ticket
 * moves to an inner seat.
 * @param pieces the runs of adjacent seats in `lines`, largest first
 * @returns undefined if no ticket has the given price type
 */
export function givenBack(
  pieces: readonly SeatGroupPart[],
  lines: readonly TicketLine[],
  priceType: string,
): SeatRelease | undefined {
  const ofPrice = lines.filter(line => line.priceType === priceType)
  const last = ofPrice.at(-1)
  if (!last) return undefined
  // A party is removed as a whole, so none of its seats can be reassigned to another ticket.
  if (last.party || last.season) return { drop: last }
  const lineAt = (piece: SeatGroupPart, slot: number | undefined) =>
    lines.find(line => line.areaId === piece.areaId && line.slot === slot)
  const smallest = pieces.at(-1)
  const ends = smallest
    ? [lineAt(smallest, smallest.slots.at(-1)), lineAt(smallest, smallest.slots[0])].flatMap(
        line => line ?? [],
      )
    : []
  const end = ends.find(line => line.priceType === priceType)
  if (end) return { drop: end }
  const [drop] = ends
  // A different ticket type may not offer the same price type, so release the ticket's own seat.
  if (!drop || drop.ticketType !== last.ticketType) return { drop: last }
  return { drop, becomes: { line: last, priceType: drop.priceType } }
}
