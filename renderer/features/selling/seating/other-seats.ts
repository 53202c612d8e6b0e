import { isSamePlace } from '#shared/orders/order-rules'
import { type BestGroup, bestGroups } from '#shared/selling/best-available'
import type { PlaceId } from '../../../sale/rules/places'
import { seatedParts } from '../../../sale/rules/seat-parts'
import type { PlannedInventory } from '../../../stores/inventory'

/** A party's current seats, and the seats that it was offered before. */
export interface PartySeating {
  places: readonly PlaceId[]
  /** How many of the places are wheelchair places. */
  accessible: number
  /** Seats that the party turned down, the most recent last. */
  passed: readonly (readonly PlaceId[])[]
}

/** Other seats for a party, with the updated list of seats that it turned down. */
export interface OtherSeats {
  places: PlaceId[]
  passed: PartySeating['passed']
}

/**
 * The best seats that the party has not been offered yet. After the last option, it starts again with the best. Skips
 * seats that would split the party more than the best seats do.
 * @returns undefined if there are no other seats
 */
export function nextSeats(
  inventory: PlannedInventory,
  { places, accessible, passed }: PartySeating,
  zones: readonly string[],
): OtherSeats | undefined {
  const request = { count: places.length, zones, wheelchairs: accessible, most: 1 }
  const [best] = bestGroups(seatedParts(inventory, places), request)
  const [next] = bestGroups(seatedParts(inventory, [], [...places, ...passed.flat()]), request)
  const isChoice = next !== undefined && best !== undefined && next.patches <= best.patches
  if (isChoice) return { places: placesOf(inventory, next), passed: [...passed, places] }
  const first = best ? placesOf(inventory, best) : places
  const isOther = first.some(place => !places.some(other => isSamePlace(place, other)))
  return isOther ? { places: [...first], passed: [] } : undefined
}

/** The most recent set of seats that the party turned down and that is still fully available, if any. */
export function seatsBefore(inventory: PlannedInventory, { passed }: PartySeating): OtherSeats | undefined {
  const parts = seatedParts(inventory, [])
  const at = passed.findLastIndex(places =>
    places.every(place => parts.some(({ areaId, isFree }) => areaId === place.areaId && isFree(place.slot))),
  )
  const places = passed[at]
  return places && { places: [...places], passed: passed.slice(0, at) }
}

function placesOf({ event: { eventId } }: PlannedInventory, { seats }: BestGroup): PlaceId[] {
  return seats.map(({ areaId, seat: { slot } }) => ({ eventId, areaId, slot }))
}
