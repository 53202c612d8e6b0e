import { isRefusal } from '#shared/contract/refusals'
import { unmetPrice } from '#shared/events/price-terms'
import { type TicketLine, ticketsMinor } from '#shared/orders/order'
import { bestGroups } from '#shared/selling/best-available'
import type { PlaceSelection } from '#shared/selling/contract'
import { slotState } from '#shared/selling/occupancy'
import { type EventInventory, placeAt, type ReplicaState, shownState } from '../../data/replica'
import { choose, seatedParts } from '../selling'

/** The equivalent ticket type at another performance. */
const likeType = ({ ticketTypes }: EventInventory, line: TicketLine) =>
  (
    [...ticketTypes.values()].find(ticketType => ticketType.value.name === line.ticketName) ??
    ticketTypes.get(line.ticketType)
  )?.value

/** An imported ticket can have a price type that no performance has. In that case, fall back to the first price type. */
function likePriceType(inventory: EventInventory, line: TicketLine): string {
  const { prices = [] } = likeType(inventory, line) ?? {}
  return (
    prices.find(price => price.priceType === line.priceType) ??
    (line.oldPrice ? prices[0] : undefined) ??
    line
  ).priceType
}

/**
 * Builds the request for equivalent places at another performance, in the order of `lost`. If the party would be split
 * up, it gets the dearest ticket type that has seats together and costs no more.
 */
export const likePlaces: typeof ofLikeTypes = (state, inventory, lost, nowMs) => {
  const like = ofLikeTypes(state, inventory, lost, nowMs)
  if (like?.places !== 'apart') return like
  const [together = like] = [...inventory.ticketTypes.values()]
    .filter(({ value }) => value.sells.by === 'zones')
    .map(({ value }) => lost.map(line => ({ ...line, ticketType: value.type, ticketName: value.name })))
    .flatMap(retyped => ofLikeTypes(state, inventory, retyped, nowMs) ?? [])
    .filter(({ places, lines }) => places !== 'apart' && ticketsMinor(lines) <= ticketsMinor(like.lines))
    .sort((one, other) => ticketsMinor(other.lines) - ticketsMinor(one.lines))
  return together
}

/** The same seats if all are available, otherwise the best available of the same kind. Undefined if neither is possible. */
function ofLikeTypes(
  state: ReplicaState,
  inventory: EventInventory,
  lost: readonly TicketLine[],
  nowMs: number,
):
  | { places: 'same' | 'other' | 'apart'; wanted: PlaceSelection[]; lines: readonly TicketLine[] }
  | undefined {
  const lines = lost.map(line => ({ ...line, priceType: likePriceType(inventory, line) }))
  // Imported tickets and tickets from early releases do not record their seat kind.
  const kindOf = (line: TicketLine) => {
    const old = state.inventories.get(line.eventId)
    return line.seatKind ?? (old && placeAt(state, old, line)?.kind) ?? 'seat'
  }
  const isFree = (line: TicketLine) => {
    // On a different plan, the same slot is a different seat.
    const place = placeAt(state, inventory, line)
    const area = inventory.areas.get(line.areaId)
    const isSame =
      place?.placeLabel === line.placeLabel &&
      place.area.name === line.areaName &&
      (place.kind ?? 'seat') === kindOf(line)
    return isSame && area !== undefined && shownState(area, line.slot) === slotState.free
  }
  const linesFor = (wanted: PlaceSelection[]) => {
    try {
      // No randomness, so that the customer gets the seats that the cashier quoted.
      const chosen = choose(state, wanted, { nowMs, taken: [], already: [], random: () => 0 }).lines
      return unmetPrice(chosen) ? undefined : chosen
    } catch (error) {
      if (isRefusal(error)) return undefined
      throw error
    }
  }
  const same = lines.flatMap(line => {
    const type = likeType(inventory, line)
    return type ? wantedFor(inventory, { ...line, eventId: type.eventId, ticketType: type.type }) : []
  })
  const other: PlaceSelection[] = []
  let [areFree, isApart] = [true, false]
  for (const type of new Set(lines.map(line => likeType(inventory, line)))) {
    if (!type) return undefined
    const own = lines.filter(line => likeType(inventory, line) === type)
    const of = { eventId: type.eventId, ticketType: type.type }
    if (type.sells.by === 'area') {
      other.push(...own.map(line => wantedFor(inventory, { ...line, ...of })))
      continue
    }
    const accessible = own.filter(line => kindOf(line) === 'wheelchair').length
    areFree &&= own.every(isFree)
    const request = { count: own.length, zones: type.sells.zones, wheelchairs: accessible, most: 1 }
    isApart ||= bestGroups(seatedParts(state, inventory, of, { taken: [] }), request)[0]?.pieces !== 1
    other.push({
      pick: 'best',
      ...of,
      count: own.length,
      priceTypes: own.map(line => line.priceType),
      ...(accessible > 0 && { accessible }),
    })
  }
  const kept = areFree && linesFor(same)
  if (kept) return { places: 'same', wanted: same, lines: kept }
  const best = linesFor(other)
  if (!best) return undefined
  // Seats are returned in row order, so sort by kind to avoid giving the wheelchair place to the carer.
  const byKind = (one: TicketLine, two: TicketLine) => kindsInTurn(kindOf(one)) - kindsInTurn(kindOf(two))
  const places = best.toSorted(byKind)
  const wantedOf = new Map(
    lines.toSorted(byKind).map(line => {
      const at = places.findIndex(place => place.ticketType === likeType(inventory, line)?.type)
      return [
        line,
        places.splice(at, 1).map(place => wantedFor(inventory, { ...place, priceType: line.priceType })),
      ]
    }),
  )
  const wanted = lines.flatMap(line => wantedOf.get(line) ?? [])
  const seated = linesFor(wanted)
  return seated && { places: isApart ? 'apart' : 'other', wanted, lines: seated }
}

const kindsInTurn = (kind: string): number => (kind === 'wheelchair' ? 0 : kind === 'companion' ? 1 : 2)

const wantedFor = (
  inventory: EventInventory,
  { eventId, ticketType, priceType, areaId, slot }: TicketLine,
): PlaceSelection =>
  inventory.ticketTypes.get(ticketType)?.value.sells.by === 'area'
    ? { pick: 'any', eventId, ticketType, priceType, count: 1 }
    : { pick: 'slot', eventId, ticketType, priceType, areaId, slot }
