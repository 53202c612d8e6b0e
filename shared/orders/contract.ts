import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { goodsLimits } from '../codes/goods'
import { wantedArticle, wantedDonation } from '../codes/goods-contract'
import { feedOf, reads, writes, writesStep } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { collectTender, refundMethod, tender } from '../selling/tender'
import { approval } from '../users/approvals-contract'
import { findOrders, foundOrders, orderView, performance, whichOrder } from './find-orders'
import { order, ownMethodId } from './order'
import { seatOrder } from './seat-order'
import type { StepName } from './steps'

const place = z.strictObject({ eventId: id, areaId: id, slot: z.number().int().min(0).max(999_999) })
const places = z.array(place).min(1).max(2_000)
const goods = z.array(z.number().int().min(0)).max(goodsLimits.pieces).optional()
const payments = z.array(tender).max(10)
const reference = z.string().trim().min(1).max(80).optional()
const reason = z.string().trim().min(1).max(300).optional()

/**
 * A step on an order. The page generates `operationId` when the step begins, and resends it to retry the same step. If
 * the cashier needs a supervisor's approval, `approval` must be `about` the order (see steps.ts).
 */
const step = z.strictObject({ orderId: id, operationId: id, approval: approval.optional() })

const changes = (name: StepName) =>
  writesStep(name)
    .output(order)
    .errors(
      refusing(
        'NOT_FOUND',
        'ORDER_IS',
        'EDITED_MEANWHILE',
        'DISK_FAILED',
        'APPROVAL_NEEDED',
        'NO_SHIFT',
        'METHOD_REFUSED',
        'CANNOT_REFUND_CARD',
        'CARD_UNDECIDED',
      ),
    )

/** The final outcome of a card payment that was sent to a device. */
const lastWord = step.extend({
  paymentId: id,
  outcome: z.enum(['charged', 'not-charged', 'refund-due']),
  reference,
  cardLastFour: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
})

/** Completed sales, and everything that can happen to them afterwards. */
export const ordersContract = {
  get: reads('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(order)
    .errors(refusing('NOT_FOUND')),
  /** Finds orders by typed or scanned text, or lists the latest ones. */
  find: reads('cashier').input(findOrders).output(foundOrders),
  /** The performances that orders can be filtered by, including past ones, earliest first. */
  performances: reads('cashier').output(z.looseObject({ performances: z.array(performance) })),
  /** The order that has bought or reserved a place, if any. */
  ofSeat: reads('cashier')
    .input(place)
    .output(z.looseObject({ order: seatOrder.optional() })),
  /** A live view of one order with the data for its page. Every change, from any till, sends a snapshot. */
  view: reads('cashier').input(whichOrder).output(feedOf(orderView, orderView)).errors(refusing('NOT_FOUND')),

  /** Voids a sale as if it had never been made. Each payment is refunded to its original method. */
  void: changes('void').input(step.extend({ reason })).errors(refusing('GIFT_TOO_LOW', 'GIFT_SPENT')),
  /**
   * Refunds an order in full or in part. `amountMinor` is the amount for the tickets. `goods` lists indexes into the
   * order's goods, which are refunded in addition. Without `to`, each part is refunded to its original payment method.
   */
  refund: changes('refund')
    .input(
      step
        .extend({
          places: z.array(place).max(2_000),
          goods,
          amountMinor,
          to: refundMethod.optional(),
          reason,
        })
        .refine(back => back.places.length + (back.goods?.length ?? 0) > 0, { path: ['places'] }),
    )
    .errors(refusing('NOT_ITS_TICKETS', 'REFUND_TOO_HIGH', 'GIFT_TOO_LOW', 'GIFT_SPENT')),
  /** Exchanges tickets for those in a basket. The price difference is either paid or refunded in the usual way. */
  exchange: changes('exchange')
    .input(step.extend({ from: places, basketId: id, payments, to: refundMethod.optional() }))
    .errors(
      refusing(
        'NOT_ITS_TICKETS',
        'PAYMENT_WRONG',
        'REFUND_TOO_HIGH',
        'GIFT_TOO_LOW',
        'LIMIT_EXCEEDED',
        'ONE_CURRENCY',
        'TAXES_MIXED',
        'BASKET_CHANGED',
        'BASKET_TAKEN',
        'HOLD_EXPIRED',
        'NOT_ON_SALE',
        'PRICE_NOT_MET',
      ),
    ),
  /**
   * Records a card payment for an exchange's extra cost before the request goes to the device, so that the payment
   * survives a crash. Normally the exchange settles the payment. If it does not, `settlePayment` must be called, and any
   * amount charged becomes a refund due. `withCash` means that the rest will be paid in cash. If no shift is open, the
   * call is then refused before the card is charged.
   */
  askCard: changes('card-asked').input(
    step.extend({ amountMinor: amountMinor.min(1), withCash: z.boolean().optional() }),
  ),
  /** Swaps places of the same ticket type between two orders. */
  swap: changes('swap')
    .input(step.extend({ place, with: z.strictObject({ orderId: id, place }) }))
    .errors(refusing('NOT_ITS_TICKETS', 'LIMIT_EXCEEDED')),
  /** Changes a payment to the method that was actually used. Any refund due for that payment follows the new method. */
  correctPayment: changes('payment-corrected')
    .input(step.extend({ paymentId: id, method: z.enum(['cash', 'card']).or(ownMethodId), reference }))
    .errors(refusing('TOO_LATE')),
  /** Corrects the cash tendered. This affects only the change given, not the amount paid. */
  correctTendered: changes('tendered-corrected')
    .input(step.extend({ paymentId: id, tenderedMinor: amountMinor, reason }))
    .errors(refusing('TOO_LATE', 'PAYMENT_WRONG')),

  /**
   * Pays the balance of a reserved or invoiced order and hands out its tickets. With a card payment, the order waits for
   * the device, as it does after `selling.beginPayment`. `goods` is merchandise that the customer buys at the same time.
   */
  collect: changes('sale')
    .input(
      step.extend({
        payments: z.array(collectTender).max(10),
        goods: z
          .array(z.discriminatedUnion('kind', [wantedArticle, wantedDonation]))
          .min(1)
          .max(goodsLimits.pieces)
          .optional(),
        /** The customer is not at the counter, so the tickets are kept for collection. */
        isForCollection: z.boolean().optional(),
      }),
    )
    .errors(
      refusing('PAYMENT_WRONG', 'GIFT_TOO_LOW', 'ARTICLE_CHANGED', 'ONE_CURRENCY', 'TAXES_MIXED', 'INVOICED'),
    ),
  /** Takes a part payment for a reserved or invoiced order. After that, the reservation no longer expires. */
  deposit: changes('deposit')
    .input(
      step.extend({
        payments: z
          .array(collectTender.refine(({ amountMinor: minor }) => minor > 0))
          .min(1)
          .max(10),
      }),
    )
    .errors(refusing('DEPOSIT_TOO_HIGH', 'PAYMENT_WRONG', 'GIFT_TOO_LOW')),
  /**
   * Changes a reservation's tickets: removes those in `without`, adds those in the basket, and changes the price type of
   * those in `retype.places`. If the deposit exceeds the new total, the excess becomes a refund due.
   */
  changeReservation: changes('reservation-changed')
    .input(
      step.extend({
        without: places.optional(),
        /** Removes the donations from the reservation. */
        withoutDonations: z.boolean().optional(),
        basketId: id.optional(),
        retype: z.strictObject({ places, priceType: id }).optional(),
      }),
    )
    .errors(
      refusing(
        'INVOICED',
        'NOT_ITS_TICKETS',
        'NO_TICKET_LEFT',
        'PRICE_NOT_MET',
        'LIMIT_EXCEEDED',
        'ONE_CURRENCY',
        'TAXES_MIXED',
        'BASKET_CHANGED',
        'BASKET_TAKEN',
        'HOLD_EXPIRED',
        'NOT_ON_SALE',
      ),
    ),
  /** Moves some tickets to a new reservation, `newOrderId`, for separate collection. The deposit stays with the original. */
  splitReservation: writes('cashier')
    .input(z.strictObject({ orderId: id, newOrderId: id, places }))
    .output(order)
    .errors(
      refusing(
        'NOT_FOUND',
        'ORDER_IS',
        'INVOICED',
        'NOT_ITS_TICKETS',
        'NO_TICKET_LEFT',
        'DEPOSIT_TOO_LARGE_TO_SPLIT',
        'SEASON_REFUSED',
        'ORDER_EXISTS',
        'ORDER_ABANDONED',
        'SEAT_TAKEN',
        'DISK_FAILED',
      ),
    ),
  /** An empty note removes the existing one. `seen` is the note as it was before the user edited it. */
  setNote: changes('note-set').input(
    step.extend({ note: z.string().trim().max(500), seen: z.string().max(500) }),
  ),
  extendReservation: changes('reservation-extended')
    .input(step.extend({ until: instant }))
    .errors(refusing('IN_THE_PAST', 'INVOICED')),
  /** Releases the reservation's places. Any deposits become refunds due. */
  releaseReservation: changes('reservation-let-go').input(step).errors(refusing('INVOICED')),

  /** Releases the places of an unpaid invoice. Its number is not reused. */
  cancelInvoice: changes('invoice-cancelled').input(step.extend({ reason: reason.unwrap() })),

  /**
   * Records the outcome of the order's pending card payment:
   * - `charged`: the next card payment starts, or the order is sold;
   * - `not-charged`: the order is released, and payments on other cards become refunds due;
   * - `refund-due`: like `not-charged`, but this card was charged too.
   *
   * An order that was previously reserved becomes reserved again instead of being released. If the device did not
   * respond, a supervisor (a manager) checks what happened and records the outcome with the evidence.
   */
  settlePayment: changes('card-charged')
    .input(
      z.discriminatedUnion('by', [
        lastWord.extend({ by: z.literal('device') }),
        lastWord.extend({ by: z.literal('supervisor'), reason: reason.unwrap() }),
      ]),
    )
    .errors(refusing('GIFT_TOO_LOW')),
  /**
   * Replaces a declined card payment with other payments. The order keeps its places throughout. If one of the new
   * payments is by card, it starts next. If change is owed on cash taken alongside the card, it is added to the
   * `tenderedMinor` of the last cash payment.
   */
  payInstead: changes('card-replaced')
    .input(step.extend({ paymentId: id, payments: z.array(tender).min(1).max(10) }))
    .errors(refusing('PAYMENT_WRONG', 'GIFT_TOO_LOW')),
  /**
   * Records that refunds due have been paid out: either all of them, or `only` the card refunds created by one step. `to`
   * overrides the refund method. A charge that bought nothing is always refunded to its card.
   */
  paidBack: changes('paid-back')
    .input(
      step.extend({ only: id.optional(), to: refundMethod.optional(), onlyBefore: z.boolean().optional() }),
    )
    .errors(refusing('GIFT_TOO_LOW', 'REFUND_TOO_HIGH')),
  /** Takes the order's `returnableCredit`, which must total `amountMinor`, off its gift cards and makes it due again. */
  returnCredit: changes('credit-returned')
    .input(step.extend({ amountMinor: amountMinor.min(1) }))
    .errors(refusing('GIFT_TOO_LOW')),

  /** Determines for certain whether a step whose response was lost was carried out. */
  settleStep: writes('cashier')
    .input(step)
    .output(
      z.discriminatedUnion('outcome', [
        z.looseObject({ outcome: z.literal('done'), order }),
        z.looseObject({ outcome: z.literal('not-done') }),
      ]),
    )
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
}
