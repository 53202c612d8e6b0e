import { z } from 'zod'
import { id } from '../base/ids'
import { instant } from '../events/event'
import { goodsLine } from '../orders/order'
import { leftOver, lostSale } from './lost-sale'
import { obstacle } from './obstacle'
import { conflictReason, lock } from './recovery'

/** Everything that is missing from one order, compared with the cluster's current state. Never stored. */
const lostOrder = lostSale
  .pick({
    terminalId: true,
    lostId: true,
    orderId: true,
    number: true,
    status: true,
    currency: true,
    places: true,
    starts: true,
    tickets: true,
  })
  .extend({
    /** The order exists in the cluster, and only some of its steps are missing. */
    exists: z.boolean(),
    /** `action` is either a step's action or how the order was created. */
    happened: z.array(
      z.looseObject({ action: z.string(), at: instant, terminalId: id, byName: z.string().optional() }),
    ),
    /** The name, telephone number and email address, where known. */
    customer: z.array(z.string()),
    /** `code` is set for a gift card. */
    money: z.array(leftOver.shape.money.element.extend({ code: z.string().optional() })),
    askedMinor: leftOver.shape.askedMinor,
    goods: z.array(goodsLine),
    keptPlaces: z.number().int(),
    /** The gift cards and vouchers that this order locks. */
    codes: z.array(lock),
    /** Absent if the order can be recovered. */
    obstacle: obstacle.optional(),
  })
export type LostOrder = z.infer<typeof lostOrder>

export const review = z.looseObject({
  /** Oldest first. */
  orders: z.array(lostOrder),
  /** The names of the users mentioned in conflicts and decisions, by username. */
  names: z.record(z.string(), z.string()),
  /** The tills' names, by terminal id. */
  tills: z.record(z.string(), z.string()).optional(),
  /** What currently prevents the recovery of each drawer step, by change id. */
  reasons: z.record(z.string(), conflictReason).optional(),
})
export type Review = z.infer<typeof review>
