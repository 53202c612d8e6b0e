/** Data shared by the refusals of several domains. */
import { z } from 'zod'

/** A slot that is already claimed, according to the transaction's own read. */
export const takenPlace = z.looseObject({
  eventId: z.string(),
  areaId: z.string(),
  slot: z.number(),
  placeLabel: z.string(),
  state: z.enum(['hold', 'reservation', 'sale', 'block']),
  /** The terminal that claimed the slot, such as `T02`; absent for a block. */
  terminalId: z.string().optional(),
  sellerName: z.string().optional(),
  /** For a block: the reason that was given. */
  reason: z.string().optional(),
  /** Set if this place is not the requested one, but makes it unavailable. Identifies the requested place. */
  ends: z.looseObject({ slot: z.number(), placeLabel: z.string() }).optional(),
})
export type TakenPlace = z.infer<typeof takenPlace>

/** How a basket left its terminal. */
export const basketEnd = z.enum(['put-aside', 'recalled', 'handed-over', 'taken-over', 'moved', 'freed'])
export type BasketEnd = z.infer<typeof basketEnd>

/** The available places in one area, as counted in the cluster. */
export const placesLeft = z.looseObject({
  eventId: z.string(),
  areaId: z.string(),
  areaName: z.string(),
  left: z.number(),
})
export type PlacesLeft = z.infer<typeof placesLeft>

export const placeRef = z.looseObject({ eventId: z.string(), areaId: z.string(), slot: z.number() })
export const none = z.looseObject({})
