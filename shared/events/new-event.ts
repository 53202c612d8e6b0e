import { z } from 'zod'
import { id } from '../base/ids'
import { priceMinor } from '../base/money'
import { areasAtMost, zonesAtMost } from '../halls/plan'
import { instant, planVersionId, price, pricesAtMost, ticketTypesAtMost } from './event'
import { eventDetails } from './event-details'

/** A standing area has its own id and name. */
export const newStandingArea = z.strictObject({
  kind: z.literal('general-admission'),
  areaId: id,
  name: z.string().trim().min(1).max(80),
  capacity: z.number().int().min(0).max(1_000_000),
})

/** A seated area is a section that is not part of any hall's plan. It uses the section's id. */
export const newArea = z.discriminatedUnion('kind', [
  newStandingArea,
  z.strictObject({ kind: z.literal('seated'), sectionId: id }),
])
export type NewArea = z.infer<typeof newArea>

export const newPrice = z.strictObject({
  priceType: id,
  name: z.string().trim().min(1).max(40),
  priceMinor,
  party: price.shape.party,
  fromCount: price.shape.fromCount,
})
export type NewPrice = z.infer<typeof newPrice>

export const newTicketType = z.strictObject({
  type: id,
  name: z.string().trim().min(1).max(80),
  note: z.string().trim().max(160),
  validOn: z.array(instant).max(62).optional(),
  sells: z.discriminatedUnion('by', [
    z.strictObject({ by: z.literal('area'), areaId: id }),
    z.strictObject({ by: z.literal('zones'), zones: z.array(id).min(1).max(zonesAtMost) }),
  ]),
  prices: z
    .array(newPrice)
    .min(1)
    .max(pricesAtMost)
    .refine(prices => new Set(prices.map(({ priceType }) => priceType)).size === prices.length, {
      message: 'the same price twice',
    }),
  perOrder: z.number().int().min(1).max(10_000).nullable(),
})
export type NewTicketType = z.infer<typeof newTicketType>

export const ticketTypeWords = z.strictObject({
  name: z.string().trim().min(1).max(80),
  note: z.string().trim().max(160),
  validOn: z.array(instant).max(62).optional(),
})

/** A complete event, before it has an id. */
export const newEvent = z.strictObject({
  slug: z.string().max(160),
  status: z.enum(['draft', 'on-sale']),
  details: eventDetails,
  /** A published plan version. The event gets all the plan's sections and standing areas, and the held-back seats are blocked. */
  plan: z.strictObject(planVersionId.shape).optional(),
  /** If a plan is used, this lists only additional standing areas and any of the plan's areas that are renamed or resized. */
  areas: z.array(newArea).max(areasAtMost),
  ticketTypes: z.array(newTicketType).max(ticketTypesAtMost),
  /** An event to copy the blocks from. */
  blocksOf: id.optional(),
})
