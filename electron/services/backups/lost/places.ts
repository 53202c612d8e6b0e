import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { Connection, KeyValue } from '../../../cluster/etcd/model'
import { readKeys } from '../../../cluster/etcd/read-keys'
import { absent, remove, unchanged } from '../../../cluster/etcd/txn'
import { claimKey, claimsOf, formatVersions, keyspace } from '../../../data/keyspace'
import { placeAt, type ReplicaState, rivalsOf } from '../../../data/replica'
import { reaches } from '../../../terminal/format-version'
import type { Uses } from '../../../terminal/uses'
import { derivedWrites, readOrders } from '../../orders'
import { merged } from '../../selling'
import { obstacle } from './obstacle'
import type { OrderStates } from './records'

/** Each place that is not held for the order needs its own compare, and a transaction allows only 128 compares. */
const placesAtMost = 100

/**
 * Claims a recovered order's places, and releases the places that were returned.
 * @param kept the keys of the claims held for the order
 * @throws Refusal `NOT_BROUGHT_BACK`
 */
export async function placesAgain(
  { connection, replica: { state } }: Uses<'connection' | 'replica'>,
  { before, after }: OrderStates,
  kept: readonly string[],
) {
  const [had, claims] = [new Map(before && claimsOf(before)), claimsOf(after)]
  const gained = keptLines(after).filter(line => claims.get(claimKey(line)) !== had.get(claimKey(line)))
  const types = ticketTypesOf(state, before ? gained : after.lines)
  const own = new Set([...had.keys(), ...kept])
  const unkept = gained.filter(line => !own.has(claimKey(line)))
  if (!unkept.every(line => isInInventory(state, line))) throw obstacle('event')
  const against = (line: TicketLine) =>
    [line, ...rivalsOf(state, line)].map(claimKey).filter(key => !own.has(key))
  const others = unkept.flatMap(against)
  if (others.length > placesAtMost) throw obstacle('group')
  const taken = await readKeys(connection, others)
  if (taken.size > 0) {
    const unplaced = unkept.filter(line => against(line).some(key => taken.has(key)))
    const orders = await ownersOf(connection, [...taken.values()])
    throw obstacle('taken', { ...shortfall(state, unplaced), orders })
  }
  const writes = derivedWrites(before, after)
  return {
    compare: [...others.map(absent), ...types],
    success: merged([...writes, ...kept.map(key => remove(key))]),
  }
}

/** Seats are named. Unreserved tickets have already moved to any free places, so those that remain are counted. */
function shortfall(state: ReplicaState, unplaced: readonly TicketLine[]) {
  const isUnreserved = ({ eventId, areaId }: TicketLine) =>
    reaches(state, formatVersions.changes) &&
    state.inventories.get(eventId)?.areas.get(areaId)?.area?.value.kind === 'general-admission'
  const areas = unplaced.filter(isUnreserved).map(({ placeLabel }) => placeLabel)
  const oversold = [...new Set(areas)].map(area => ({ area, by: areas.filter(one => one === area).length }))
  return {
    places: unplaced.filter(line => !isUnreserved(line)).map(({ placeLabel }) => placeLabel),
    ...(oversold.length > 0 && { oversold }),
  }
}

/** Any concurrent edit to the event or one of its areas also rewrites the event's ticket types. */
function ticketTypesOf({ inventories }: ReplicaState, lines: readonly TicketLine[]) {
  const found = lines.map(({ eventId, areaId, slot, ticketType, priceType }) => {
    const inventory = inventories.get(eventId)
    const area = inventory?.areas.get(areaId)?.area?.value
    const type = inventory?.ticketTypes.get(ticketType)
    const isThere = area && (area.kind === 'seated' || slot < area.capacity)
    const isSold = type?.value.prices.some(price => price.priceType === priceType)
    if (!inventory?.event || inventory.event.value.status === 'cancelled' || !isThere || !type || !isSold)
      throw obstacle('event')
    return unchanged(keyspace.ticketType.key(eventId, ticketType), type.modRevision)
  })
  return [...new Map(found.map(compare => [compare.key, compare])).values()]
}

/** The seat might no longer exist if the performance has moved to another plan. */
function isInInventory(state: ReplicaState, line: TicketLine): boolean {
  const inventory = state.inventories.get(line.eventId)
  return inventory !== undefined && placeAt(state, inventory, line) !== undefined
}

async function ownersOf(connection: Connection, claims: readonly KeyValue[]) {
  const orderIds = claims.flatMap(({ value }) => {
    const claim = keyspace.claim.decode(value)
    return claim.ok && (claim.value.state === 'sale' || claim.value.state === 'reservation')
      ? claim.value.orderId
      : []
  })
  return (await readOrders(connection, orderIds)).map(({ order: { orderId, number } }) => ({
    orderId,
    number,
  }))
}
