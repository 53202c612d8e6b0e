import { type BestGroup, bestGroups } from '#shared/domain/best-available'
import { isSamePlace } from '#shared/domain/order-rules'
import type { PlannedHouse } from '../../../stores/house'
import type { PlaceId } from '../../../till/rules/places'
import { seatedParts } from '../../../till/rules/seat-parts'

/** A party that sits somewhere, and where it was shown seats before. */
export interface Party {
  places: readonly PlaceId[]
  /** Of them, wheelchair places. */
  accessible: number
  /** Seats that it was given and did not want, the last ones at the end. */
  passed: readonly (readonly PlaceId[])[]
}

/** Where a party could sit instead, and what it has passed by then. */
export interface OtherSeats {
  places: PlaceId[]
  passed: Party['passed']
}

/**
 * The next best seats for a party, none of which it has had; after the last ones it begins again with the best. What is
 * more parted than where it sits now is no choice.
 * @returns undefined where there is nothing else
 */
export function nextSeats(
  house: PlannedHouse,
  { places, accessible, passed }: Party,
  zones: readonly string[],
): OtherSeats | undefined {
  const wish = { count: places.length, zones, wheelchairs: accessible, most: 1 }
  const [best] = bestGroups(seatedParts(house, places), wish)
  const [next] = bestGroups(seatedParts(house, [], [...places, ...passed.flat()]), wish)
  const isChoice = next !== undefined && best !== undefined && next.patches <= best.patches
  if (isChoice) return { places: placesOf(house, next), passed: [...passed, places] }
  const first = best ? placesOf(house, best) : places
  const isOther = first.some(own => !places.some(other => isSamePlace(own, other)))
  return isOther ? { places: [...first], passed: [] } : undefined
}

/** The seats that a party had before, as far as they are still free; undefined where there were none. */
export function seatsBefore(house: PlannedHouse, { passed }: Party): OtherSeats | undefined {
  const parts = seatedParts(house, [])
  const at = passed.findLastIndex(places =>
    places.every(own => parts.some(({ areaId, isFree }) => areaId === own.areaId && isFree(own.slot))),
  )
  const places = passed[at]
  return places && { places: [...places], passed: passed.slice(0, at) }
}

function placesOf({ event: { eventId } }: PlannedHouse, { seats }: BestGroup): PlaceId[] {
  return seats.map(({ areaId, seat: { slot } }) => ({ eventId, areaId, slot }))
}
