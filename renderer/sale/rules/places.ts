import { z } from 'zod'
import { place } from '#shared/orders/order'

/** The fields that identify a place in requests to the terminal. */
export const placeId = z.object(place.shape)
export type PlaceId = z.infer<typeof placeId>

/** Extracts just the place from a ticket. */
export function placeOf({ eventId, areaId, slot }: PlaceId): PlaceId {
  return { eventId, areaId, slot }
}
