import { z } from 'zod'
import { id } from '../base/ids'
import { language } from '../base/language'
import { goodsLimits } from '../codes/goods'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { buyerName } from '../orders/find-orders'
import { goodsLine } from '../orders/order'
import { collector } from './collector'
import { basket } from './contract'

/** A one-line summary of the main part of a basket: how many of which tickets. */
const placesOf = z.looseObject({
  eventName: z.string(),
  eventStart: z.string().optional(),
  areaName: z.string(),
  ticketName: z.string(),
  count: z.number(),
})

/**
 * A basket that was put aside. `openUntil` is by the clock of the basket's till; if that till is gone, the places become
 * free two minutes later.
 */
const standingBasket = z.looseObject({
  terminalId: z.string(),
  basketId: z.string(),
  sellerName: z.string(),
  openedAt: z.string(),
  openUntil: z.string(),
  customerName: z.string().optional(),
  /** Nobody put it aside: its till died. So it has only its places. */
  isOfDeadTill: z.boolean().optional(),
  extensions: z.number(),
  /** Without the dates of its season tickets. */
  places: z.array(placesOf),
  seasons: z.array(z.looseObject({ name: z.string(), count: z.number() })).optional(),
  goods: z.array(goodsLine.pick({ kind: true })).optional(),
  /** The total is without them. */
  vouchers: z.array(z.string()).optional(),
  currency: z.string(),
  totalMinor: z.number(),
})
export type BasketSummary = z.infer<typeof standingBasket>

const standing = z.looseObject({ baskets: z.array(standingBasket) })
export type BasketSummaries = z.infer<typeof standing>

/** A moved basket gets a new id, which the page generates. Resending the same id retries the same relocation. */
const moved = z.strictObject({ basketId: id, newBasketId: id })
const cannotMove = refusing('NOT_FOUND', 'BASKET_TAKEN', 'BASKET_CHANGED', 'HOLD_EXPIRED', 'NOT_ON_SALE')

/** What the cashier had entered for the customer of a basket that is put aside. `buyer` is a username. */
export const entered = z.object({
  vouchers: z.array(id).max(100).optional(),
  buyer: z.string().max(200).optional(),
  language: language.optional(),
  collector: collector.optional(),
})

/** What happens to a basket between its first place and its sale. */
export const basketsContract = {
  /** Baskets that were put aside at any terminal, and those of dead tills, live. */
  aside: reads('cashier').input(z.strictObject({ resume })).output(feedOf(standing, standing)),

  /**
   * Restarts the basket's hold time, as often as the venue allows. The basket keeps its id, unless an earlier answer was
   * lost: then its lease cannot be renewed, and it continues as `newBasketId`.
   */
  extend: writes('cashier')
    .input(moved)
    .output(basket)
    .errors({ ...cannotMove, ...refusing('HELD_LONG_ENOUGH') }),
  /** Keeps the basket for a customer who will come back; `forMs` is at most the venue's limit. */
  putAside: writes('cashier')
    .input(
      moved.extend({
        customerName: z.string().trim().min(1).max(80),
        forMs: z.number().int().min(60_000).max(86_400_000).optional(),
        /** A donation that is the change of some cash has that cash. */
        goods: z
          .array(z.strictObject({ ...goodsLine.shape, changeOfMinor: z.number().int().optional() }))
          .max(goodsLimits.pieces)
          .optional(),
        entered: entered.strict().optional(),
      }),
    )
    .output(basket)
    .errors({ ...cannotMove, ...refusing('HELD_LONG_ENOUGH') }),
  /** Brings a basket that was put aside, at any terminal, to this terminal, with all that was put aside with it. */
  recall: writes('cashier')
    .input(moved.extend({ terminalId: id, orderId: id }))
    .output(
      basket.extend({ ...entered.shape, goods: z.array(goodsLine).optional(), buyer: buyerName.optional() }),
    )
    .errors(cannotMove),
}
