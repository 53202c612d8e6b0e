import { z } from 'zod'
import { id } from '../base/ids'
import { goodsLimits } from '../codes/goods'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { goodsLine } from '../orders/order'
import { basket, place } from './contract'
import { groupWanted, heldGroup } from './group'

/** A one-line summary of the main part of a basket: how many of which tickets. */
const placesOf = z.looseObject({
  eventName: z.string(),
  areaName: z.string(),
  ticketName: z.string(),
  count: z.number(),
})

/**
 * A basket of any terminal. `openUntil` is by the clock of the basket's till; if that till is gone, the places become
 * free two minutes later. `customerName` is set when the basket is put aside for a customer.
 */
const standingBasket = z.looseObject({
  terminalId: z.string(),
  terminalPresent: z.boolean(),
  basketId: z.string(),
  sellerName: z.string(),
  openedAt: z.string(),
  openUntil: z.string(),
  customerName: z.string().optional(),
  extensions: z.number(),
  places: z.array(placesOf),
  /** How many articles and gift cards were put aside with it. */
  goodsCount: z.number().optional(),
  currency: z.string(),
  totalMinor: z.number(),
})
export type StandingBasket = z.infer<typeof standingBasket>

/** Every open basket, and the running terminals that a basket can be handed to. */
const standing = z.looseObject({ baskets: z.array(standingBasket), terminals: z.array(z.string()) })
export type StandingBaskets = z.infer<typeof standing>

const named = z.strictObject({ terminalId: id, basketId: id })
/** A moved basket gets a new id, which the page generates. Resending the same id retries the same move. */
const moved = z.strictObject({ basketId: id, newBasketId: id })
const cannotMove = refusing('NOT_FOUND', 'BASKET_TAKEN', 'BASKET_CHANGED', 'HOLD_EXPIRED', 'NOT_ON_SALE')

/** What happens to a basket between its first place and its sale. */
export const basketsContract = {
  /** Baskets that were put aside, at any terminal, live. */
  aside: reads('cashier').input(z.strictObject({ resume })).output(feedOf(standing, standing)),
  /** Every open basket of every terminal, live. */
  everywhere: reads('manager').input(z.strictObject({ resume })).output(feedOf(standing, standing)),

  /**
   * Restarts the basket's hold time, as often as the house allows. The basket keeps its id, unless an earlier answer
   * was lost: then its lease cannot be renewed, and it continues as `newBasketId`.
   */
  extend: writes('cashier')
    .input(moved)
    .output(basket)
    .errors({ ...cannotMove, ...refusing('HELD_LONG_ENOUGH') }),
  /** Keeps the basket for a customer who will come back; `forMs` is at most the house's limit. */
  putAside: writes('cashier')
    .input(
      moved.extend({
        customerName: z.string().trim().min(1).max(80),
        forMs: z.number().int().min(60_000).max(86_400_000).optional(),
        goods: z.array(z.strictObject(goodsLine.shape)).max(goodsLimits.pieces).optional(),
      }),
    )
    .output(basket)
    .errors({ ...cannotMove, ...refusing('HELD_LONG_ENOUGH') }),
  /** Brings a basket that was put aside, at any terminal, to this terminal, with its goods. */
  recall: writes('cashier')
    .input(named.extend({ newBasketId: id, orderId: id }))
    .output(basket.extend({ goods: z.array(goodsLine).optional() }))
    .errors(cannotMove),
  /** Gives the basket to another terminal, which shows it at once. */
  handOver: writes('cashier')
    .input(moved.extend({ toTerminalId: id }))
    .output(z.looseObject({}))
    .errors({ ...cannotMove, ...refusing('HELD_LONG_ENOUGH', 'TERMINAL_GONE') }),

  /** Frees these places of a basket of any terminal, or all of them. */
  free: writes('manager')
    .input(named.extend({ places: z.array(place).min(1).max(2_000).optional() }))
    .output(z.looseObject({}))
    .errors(cannotMove),
  /** Moves a basket from any terminal to this one. */
  takeOver: writes('manager')
    .input(named.extend({ newBasketId: id, orderId: id }))
    .output(basket)
    .errors(cannotMove),
  /** Moves the basket of any terminal to another running terminal. */
  reassign: writes('manager')
    .input(named.extend({ newBasketId: id, toTerminalId: id }))
    .output(z.looseObject({}))
    .errors({ ...cannotMove, ...refusing('TERMINAL_GONE') }),

  /**
   * Holds up to 2,000 places in one basket, a hundred at a time, each step all or nothing; the till's feed shows the
   * progress. If a step fails, the places held so far are released or kept, as `ifNotAll` says.
   */
  holdGroup: writes('cashier')
    .input(groupWanted)
    .output(heldGroup)
    .errors({
      ...refusing('GROUP_NOT_HELD', 'NOT_ON_SALE', 'NOT_FOUND', 'LIMIT_EXCEEDED', 'ONE_CURRENCY'),
      ...refusing('SEAT_TAKEN', 'SOLD_OUT', 'BASKET_CHANGED', 'HOLD_EXPIRED', 'BASKET_TAKEN'),
    }),
}
