/** What the refusals of several domains carry. */
import { z } from 'zod'

/** A slot somebody else has, as far as the transaction's own read could tell. */
export const takenPlace = z.looseObject({
  eventId: z.string(),
  areaId: z.string(),
  slot: z.number(),
  placeLabel: z.string(),
  state: z.enum(['hold', 'reservation', 'sale', 'block']),
  /** The terminal that has it, such as `T02`; absent for a block. */
  terminalId: z.string().optional(),
  sellerName: z.string().optional(),
  /** For a block: the reason that its author gave. */
  reason: z.string().optional(),
  /** Set if this place is the rival of the one that was asked for: the place that its claim has ended. */
  ends: z.looseObject({ slot: z.number(), placeLabel: z.string() }).optional(),
})
export type TakenPlace = z.infer<typeof takenPlace>

/** How a basket left its terminal. */
export const basketEnd = z.enum(['put-aside', 'recalled', 'handed-over', 'taken-over', 'moved', 'freed'])
export type BasketEnd = z.infer<typeof basketEnd>

/** Free places of one area, as the cluster counted them. */
export const placesLeft = z.looseObject({
  eventId: z.string(),
  areaId: z.string(),
  areaName: z.string(),
  left: z.number(),
})
export type PlacesLeft = z.infer<typeof placesLeft>

export const placeRef = z.looseObject({ eventId: z.string(), areaId: z.string(), slot: z.number() })
export const none = z.looseObject({})
