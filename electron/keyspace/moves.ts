import { z } from 'zod'
import type { Event } from '#shared/domain/event'
import { id, nameId } from '#shared/domain/ids'
import { place } from '#shared/domain/order'
import type { Claim } from './inventory'

/**
 * An event's last move to another plan, stored as its field `move`. Until `done`, `terminalId` gives party after party
 * its new seats; if that terminal is gone, any other does.
 */
const move = z.looseObject({
  operationId: id,
  terminalId: id,
  by: nameId,
  done: z.boolean(),
  /** The areas in which tickets may still have the old plan's words. */
  relabelling: z.array(id),
  /** Whether this move or an earlier one changed anybody's ticket. */
  hasGuests: z.boolean(),
})
export type StoredMove = z.infer<typeof move>

export const moveOf = (event: Event): StoredMove | undefined =>
  event.move === undefined ? undefined : move.safeParse(event.move).data

const keptInsteadOf = place.omit({ eventId: true })

/**
 * For a block that a move keeps for a guest: the seat that the guest still has. The event owns such a block: a
 * transaction that writes it also compares and writes the event.
 */
export const seatLeftFor = (claim: Claim | undefined) =>
  claim?.state === 'block' && claim.keptInsteadOf
    ? keptInsteadOf.safeParse(claim.keptInsteadOf).data
    : undefined
