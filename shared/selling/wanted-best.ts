import { z } from 'zod'
import { id } from '../base/ids'

/**
 * Requests the best `count` numbered seats together, in one area or in all areas of the ticket type. `priceTypes` gives a
 * price for each seat, whereas `priceType` applies to all of them. `accessible` is the number that must be wheelchair
 * spaces. The other seats go beside those spaces. The first prices go to the spaces, and the next to their companion seats.
 */
export const wantedBest = z
  .strictObject({
    pick: z.literal('best'),
    eventId: id,
    areaId: id.optional(),
    count: z.number().int().min(1).max(100),
    ticketType: id,
    priceType: id.optional(),
    priceTypes: z.array(id).min(1).max(100).optional(),
    accessible: z.number().int().min(1).max(20).optional(),
  })
  .refine(({ priceType, priceTypes }) => (priceType === undefined) !== (priceTypes === undefined), {
    error: 'either one price or a price for each seat',
    path: ['priceTypes'],
  })
  .refine(({ count, priceTypes }) => priceTypes === undefined || priceTypes.length === count, {
    error: 'a price for each seat',
    path: ['priceTypes'],
  })
  .refine(({ count, accessible = 0 }) => accessible <= count, {
    error: 'no more wheelchair places than seats',
    path: ['accessible'],
  })
export type WantedBest = z.infer<typeof wantedBest>
