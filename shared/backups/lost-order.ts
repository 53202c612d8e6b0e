import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { instant } from '../events/event'
import { goodsLine, paymentMethod } from '../orders/order'
import { lostSale } from './lost-sale'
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
    tickets: true,
  })
  .extend({
    /** The cluster has the order, and lacks only steps. */
    exists: z.boolean(),
    /** `action` is a step's, or says how the order began. */
    happened: z.array(
      z.looseObject({ action: z.string(), at: instant, terminalId: id, byName: z.string().optional() }),
    ),
    /** Name, telephone and e-mail, as far as they are known. */
    customer: z.array(z.string()),
    /** What changed hands and is not in the books. Negative if it was paid back. `code` is a gift card's. */
    money: z.array(
      z.looseObject({
        method: paymentMethod,
        amountMinor: z.number().int(),
        code: z.string().optional(),
        shift: z.number().optional(),
      }),
    ),
    /** What a card terminal was asked for, without an answer. */
    askedMinor: amountMinor.optional(),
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
