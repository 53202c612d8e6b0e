import { type TicketType, whyNotOnSale } from '#shared/events/event'
import { pricesForGuests } from '#shared/events/outsider-prices'
import { isForOne } from '#shared/events/price-terms'
import type { Place } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { bestGroups } from '#shared/selling/best-available'
import type { PlaceSelection } from '#shared/selling/contract'
import type { WaitingListRequest } from '#shared/waiting/entry'
import type { WaitingListEntry } from '../../../data/keyspace'
import { freeSlots, type ReplicaState, venueOf } from '../../../data/replica'
import { seatedParts } from '../places/best'
import { lineAt } from './line'

type SlotRequest = Extract<PlaceSelection, { pick: 'slot' }>

/** Available places that are allocated to a customer on the waiting list. */
interface Due {
  entry: WaitingListEntry
  tickets: SlotRequest[]
}

/** Overrides for the replica's state: `taken` places are treated as claimed, and `own` places as available. */
type PlaceExclusions = Record<'taken' | 'own', readonly Place[]>

/**
 * Allocates an event's available places to its waiting list, in order. An entry that cannot be satisfied is skipped but
 * keeps its position. Nothing is random, so all tills with the same state get the same result.
 * @param alsoFree claimed places to allocate as well
 */
export function dueAt(
  state: ReplicaState,
  eventId: string,
  nowMs: number,
  alsoFree: readonly Place[] = [],
): Due[] {
  const due: Due[] = []
  const taken: Place[] = []
  /** Even a long list has few distinct requests. Remember the unmet ones, because each search scans the whole inventory. */
  const unmet = new Set<string>()
  for (const entry of lineAt(state, eventId, nowMs)) {
    const shape = [entry.count, entry.ticketType, entry.hasWheelchair, entry.maySitApart].join()
    if (unmet.has(shape)) continue
    const tickets = fitting(state, typesFor(state, entry, nowMs), entry, { taken, own: alsoFree })
    if (tickets.length > 0) due.push({ entry, tickets })
    else unmet.add(shape)
    taken.push(...tickets)
  }
  return due
}

/** An offer uses the first single-person price that needs no proof of eligibility. */
const priceOf = (type: TicketType) => pricesForGuests(type).find(isForOne)

/** The ticket types on sale that could satisfy an entry, in the order shown at the counter. */
export function typesFor(
  state: ReplicaState,
  entry: WaitingListRequest & { eventId: string },
  nowMs: number,
): TicketType[] {
  const { event, ticketTypes } = state.inventories.get(entry.eventId) ?? {}
  if (!event || !ticketTypes) return []
  return [...ticketTypes.values()]
    .map(({ value }) => value)
    .filter(
      type =>
        (entry.ticketType ?? type.type) === type.type &&
        entry.count <= (type.limits.perOrder ?? entry.count) &&
        (type.sells.by === 'zones' || !entry.hasWheelchair) &&
        priceOf(type) &&
        !whyNotOnSale(event.value, type, nowMs, venueOf(state)?.timeZone),
    )
    .sort((a, b) => a.rank - b.rank || (a.type < b.type ? -1 : 1))
}

/** Finds all the tickets that an entry needs. If some are unavailable, it returns none. */
function fitting(
  state: ReplicaState,
  types: readonly TicketType[],
  entry: WaitingListRequest,
  besides: PlaceExclusions,
): SlotRequest[] {
  for (const type of types) {
    const tickets = ofOneType(state, type, entry, besides)
    if (tickets.length === entry.count) return tickets
  }
  if (!entry.maySitApart || entry.hasWheelchair) return []
  // If the group cannot sit together anyway, its seats can be in different zones.
  const seated = types.filter(({ sells }) => sells.by === 'zones')
  const singles: SlotRequest[] = []
  while (singles.length < entry.count) {
    const [next] = fitting(state, seated, { count: 1 }, { ...besides, taken: [...besides.taken, ...singles] })
    if (!next) return []
    singles.push(next)
  }
  return singles
}

function ofOneType(
  state: ReplicaState,
  type: TicketType,
  entry: WaitingListRequest,
  besides: PlaceExclusions,
): SlotRequest[] {
  const { eventId, sells, type: ticketType } = type
  const { count } = entry
  const inventory = state.inventories.get(eventId)
  const priceType = priceOf(type)?.priceType
  if (!inventory || !priceType) return []
  const ticket = (areaId: string, slot: number): SlotRequest => ({
    pick: 'slot',
    eventId,
    areaId,
    slot,
    ticketType,
    priceType,
  })
  if (sells.by === 'zones') {
    const wanted = { count, zones: sells.zones, wheelchairs: entry.hasWheelchair ? 1 : 0, most: 1 }
    const [group] = bestGroups(seatedParts(state, inventory, { eventId }, besides), wanted)
    if (!group || (group.pieces > 1 && !entry.maySitApart)) return []
    return group.seats.map(({ areaId, seat }) => ticket(areaId, seat.slot))
  }
  const { area, claims } = inventory.areas.get(sells.areaId) ?? {}
  if (!area || !claims) return []
  const own = besides.own.filter(place => place.eventId === eventId && place.areaId === sells.areaId)
  return [...new Set([...freeSlots(claims, area.value.capacity), ...own.map(({ slot }) => slot)])]
    .slice(0, count + besides.taken.length)
    .map(slot => ticket(sells.areaId, slot))
    .filter(one => !besides.taken.some(place => isSamePlace(place, one)))
    .slice(0, count)
}
