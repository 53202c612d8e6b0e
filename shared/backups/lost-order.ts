import { z } from 'zod'
import { id } from '../base/ids'
import { instant } from '../events/event'
import { goodsLine } from '../orders/order'
import { leftOver, lostSale } from './lost-sale'
import { obstacle } from './obstacle'
import { lock } from './recovery'

/** All that is missing of one order, compared with today's cluster. It is never stored. */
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
    /** The cluster has the order, and lacks only steps. */
    exists: z.boolean(),
    /** `action` is a step's, or says how the order began. */
    happened: z.array(
      z.looseObject({ action: z.string(), at: instant, terminalId: id, byName: z.string().optional() }),
    ),
    /** Name, telephone and email, as far as they are known. */
    customer: z.array(z.string()),
    /** `code` is a gift card's. */
    money: z.array(leftOver.shape.money.element.extend({ code: z.string().optional() })),
    askedMinor: leftOver.shape.askedMinor,
    goods: z.array(goodsLine),
    keptPlaces: z.number().int(),
    /** The gift cards and vouchers that it locks. */
    codes: z.array(lock),
    /** Absent if it can be recovered. */
    obstacle: obstacle.optional(),
  })
export type LostOrder = z.infer<typeof lostOrder>

export const review = z.looseObject({
  /** Oldest first. */
  orders: z.array(lostOrder),
  /** The people whom conflicts and decisions name, by username. */
  names: z.record(z.string(), z.string()),
})
export type Review = z.infer<typeof review>
