import type { Order, Place, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { slotState } from '#shared/selling/occupancy'
import { claimKey, claimsOf, formatVersions } from '../../../data/keyspace'
import { freeSlots, placeAt, type ReplicaState, rivalsOf, stateOf } from '../../../data/replica'
import { reaches } from '../../../terminal/format-version'
import type { Uses } from '../../../terminal/uses'
import { keepingTxn } from '../../selling'
import { keptForAll } from './plan'
import type { LostOrderChanges } from './records'
import { onFreeStandingPlaces } from './standing'

const areaOf = ({ inventories }: ReplicaState, { eventId, areaId }: Place) =>
  inventories.get(eventId)?.unloaded ? undefined : inventories.get(eventId)?.areas.get(areaId)

function isAvailable(state: ReplicaState, line: TicketLine): boolean {
  const inventory = state.inventories.get(line.eventId)
  if (!inventory || inventory.unloaded || !placeAt(state, inventory, line)) return false
  return [line, ...rivalsOf(state, line)].every(place => {
    const claims = areaOf(state, place)?.claims
    return !claims || stateOf(claims, place.slot) === slotState.free
  })
}

/** Whether a ticket's place is available, or, for a standing ticket, any other place in its area. */
export function hasRoomFor(state: ReplicaState, line: TicketLine): boolean {
  const { area, claims } = areaOf(state, line) ?? {}
  return claims && area?.value.kind === 'general-admission'
    ? freeSlots(claims, area.value.capacity).length > 0
    : isAvailable(state, line)
}

/**
 * Blocks the places that have become available since a loss was listed. Otherwise each returned ticket would be sold
 * again, and an order with several tickets could never be recovered.
 * @returns the tickets that had no place
 */
export async function keepFreedPlaces(
  { connection, replica }: Uses<'connection' | 'replica'>,
  { records, last, before, after }: LostOrderChanges,
): Promise<TicketLine[]> {
  if (!after) return []
  await replica.open(after.lines.map(({ eventId }) => eventId))
  const kept = await keptForAll(connection, records)
  const { state } = replica
  const own = new Set([...(before ? claimsOf(before).keys() : []), ...kept])
  const unplaced = (order: Order) => keptLines(order).filter(line => !own.has(claimKey(line)))
  const mayMove = reaches(state, formatVersions.changes)
  const order = mayMove ? onFreeStandingPlaces(state, { before, after }, kept) : after
  if (unplaced(order).some(line => isAvailable(state, line))) {
    const { revision } = await connection.txn(keepingTxn(state, { ...last.lost, order }, last.kv, []))
    await replica.reached(revision)
  }
  return unplaced(after)
}
