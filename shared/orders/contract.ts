import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { goodsLimits } from '../codes/goods'
import { wantedArticle, wantedDonation } from '../codes/goods-contract'
import { feedOf, reads, writes, writesStep } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { collectTender, refundMethod, tender } from '../selling/tender'
import type { StepName } from '../users/approvals'
import { approval } from '../users/approvals-contract'
import { findOrders, foundOrders, orderView, whichOrder } from './find-orders'
import { order } from './order'

const place = z.strictObject({ eventId: id, areaId: id, slot: z.number().int().min(0).max(999_999) })
const places = z.array(place).min(1).max(2_000)
const goods = z.array(z.number().int().min(0)).max(goodsLimits.pieces).optional()
const payments = z.array(tender).max(10)
const reason = z.string().trim().min(1).max(300).optional()

/**
 * A step on an order. The page generates `operationId` when the step begins; resending it retries the same step.
 * `approval` is a supervisor's approval `about` the order, if the cashier needs one (see shared/users/approvals.ts).
 */
const step = z.strictObject({ orderId: id, operationId: id, approval: approval.optional() })

const changes = (name: StepName) =>
  writesStep(name)
    .output(order)
    .errors(
      refusing('NOT_FOUND', 'ORDER_IS', 'EDITED_MEANWHILE', 'DISK_FAILED', 'APPROVAL_NEEDED', 'NO_SHIFT'),
    )

/** The final outcome of a card payment that was sent to a device. */
const lastWord = step.extend({
  paymentId: id,
  outcome: z.enum(['charged', 'not-charged', 'refund-due']),
  reference: z.string().trim().min(1).max(80).optional(),
  cardLastFour: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
})

/** Sales that were made, and everything that can happen to them after. */
export const ordersContract = {
  get: reads('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(order)
    .errors(refusing('NOT_FOUND')),
  /** Finds orders by typed or scanned text, or lists the latest ones. */
  find: reads('cashier').input(findOrders).output(foundOrders),
  /** One order with the data for its page, live. Each change, from any till, sends a snapshot. */
  view: reads('cashier').input(whichOrder).output(feedOf(orderView, orderView)).errors(refusing('NOT_FOUND')),

  /**
   * Takes a sale back as if it had not been made: each payment goes back the way it came.
   */
  void: changes('void').input(step.extend({ reason })).errors(refusing('GIFT_TOO_LOW', 'GIFT_SPENT')),
  /**
   * Gives tickets and money back, all or part. `amountMinor` is for the tickets. `goods` are positions among the order's
   * goods, whose price goes back besides. Without `to`, each part of the payment goes back the way it came.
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
  /** Exchanges tickets for those in a basket. The price difference is paid, or goes back as a refund does. */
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
        'BASKET_CHANGED',
        'BASKET_TAKEN',
        'HOLD_EXPIRED',
        'NOT_ON_SALE',
        'PRICE_NOT_MET',
      ),
    ),
  /**
   * Records a card payment for an exchange's extra cost before the device is asked, so that it survives a crash. The
   * exchange settles the payment. Otherwise `settlePayment` does, and any amount charged is due back.
   * `withCash`: the rest will be paid in cash, so a missing shift is refused before the card is charged.
   */
  askCard: changes('card-asked').input(
    step.extend({ amountMinor: amountMinor.min(1), withCash: z.boolean().optional() }),
  ),
  /** Two orders change places of the same ticket type. */
  swap: changes('swap')
    .input(step.extend({ place, with: z.strictObject({ orderId: id, place }) }))
    .errors(refusing('NOT_ITS_TICKETS', 'LIMIT_EXCEEDED')),
  /** Books a payment to the method it was really made by. What is due back for it follows. */
  correctPayment: changes('payment-corrected')
    .input(step.extend({ paymentId: id, method: z.enum(['cash', 'card']) }))
    .errors(refusing('TOO_LATE')),
  /** Corrects the cash that was handed over. The amount paid stays; only the change differs. */
  correctTendered: changes('tendered-corrected')
    .input(step.extend({ paymentId: id, tenderedMinor: amountMinor, reason }))
    .errors(refusing('TOO_LATE', 'PAYMENT_WRONG')),

  /**
   * Pays the rest of a reserved or invoiced order, and hands it out. If a payment is by card, the order waits for the
   * device, as after `selling.beginPayment`. `goods` are articles that the customer buys now.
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
        /** The guest is not at the window, so the tickets wait among the pick-ups. */
        isForCollection: z.boolean().optional(),
      }),
    )
    .errors(refusing('PAYMENT_WRONG', 'GIFT_TOO_LOW', 'ARTICLE_CHANGED', 'ONE_CURRENCY', 'INVOICED')),
  /** Takes a part of what a reserved or invoiced order costs. From then on the reservation does not expire. */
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
   * Changes a reservation's tickets: those on `without` go, those of the basket come, and those on `retype.places` get
   * another price type. Deposits above the new total are due back.
   */
  changeReservation: changes('reservation-changed')
    .input(
      step.extend({
        without: places.optional(),
        /** The guest no longer wants to give what the reservation has as a donation. */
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
        'BASKET_CHANGED',
        'BASKET_TAKEN',
        'HOLD_EXPIRED',
        'NOT_ON_SALE',
      ),
    ),
  /**
   * Makes some tickets of a reservation a reservation of their own, `newOrderId`, so that they can be collected apart.
   * The deposit stays with the others.
   */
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
  /** An empty note removes it. `seen` is the note that the user has changed. */
  setNote: changes('note-set').input(
    step.extend({ note: z.string().trim().max(500), seen: z.string().max(500) }),
  ),
  extendReservation: changes('reservation-extended')
    .input(step.extend({ until: instant }))
    .errors(refusing('IN_THE_PAST', 'INVOICED')),
  /** Frees its places. Its deposits are due back. */
  releaseReservation: changes('reservation-let-go').input(step).errors(refusing('INVOICED')),

  /** Releases the places of an unpaid invoice. Its number stays used. */
  cancelInvoice: changes('invoice-cancelled').input(step.extend({ reason: reason.unwrap() })),

  /**
   * Records the outcome of the card payment that the order waits for:
   * - `charged`: the next card is asked, or the order is sold;
   * - `not-charged`: the order is released, and the money from other cards is due back;
   * - `refund-due`: the same, but this card was charged too.
   * An order that was reserved before becomes reserved again. If the device gave no answer, a supervisor (a manager)
   * checks, and states the outcome and how it is known.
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
   * Replaces a declined card payment with other payments; the order keeps its places throughout. If one of them is by
   * card, that card is asked next. The change from cash that waits beside the card is added to the last cash's `tenderedMinor`.
   */
  payInstead: changes('card-replaced')
    .input(step.extend({ paymentId: id, payments: z.array(tender).min(1).max(10) }))
    .errors(refusing('PAYMENT_WRONG', 'GIFT_TOO_LOW')),
  /**
   * Records that the money due back has been paid out: all of it, or `only` the refunds that one step made due to cards.
   * With `to`, refunds go that way instead of their own. A charge that bought nothing always goes back to its card.
   */
  paidBack: changes('paid-back')
    .input(
      step.extend({ only: id.optional(), to: refundMethod.optional(), onlyBefore: z.boolean().optional() }),
    )
    .errors(refusing('GIFT_TOO_LOW', 'REFUND_TOO_HIGH')),

  /** Determines for certain whether a step whose answer was lost was carried out. */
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
