import { z } from 'zod'
import { instant } from '../domain/event'
import { id } from '../domain/ids'
import { amountMinor } from '../domain/money'
import { order } from '../domain/order'
import type { StepName } from '../domain/yes'
import { refusing } from '../errors/refusals'
import { approval } from './approvals'
import { findOrders, foundOrders, orderView, whichOrder } from './find-orders'
import { openInvoice } from './invoices'
import { feedOf, reads, writes, writesStep } from './procedure'
import { collectTender, refundMethod, tender } from './tender'

const place = z.strictObject({ eventId: id, areaId: id, slot: z.number().int().min(0).max(999_999) })
const places = z.array(place).min(1).max(2_000)
const payments = z.array(tender).max(10)
const reason = z.string().trim().min(1).max(300).optional()

/**
 * A step on an order. The page draws `operationId` when it begins; sending the same again is the same step. Where a
 * cashier needs a supervisor's yes to it (shared/domain/yes.ts says when), `approval` is that, `about` the order.
 */
const step = z.strictObject({ orderId: id, operationId: id, approval: approval.optional() })

const changes = (name: StepName) =>
  writesStep(name)
    .output(order)
    .errors(refusing('NOT_FOUND', 'ORDER_IS', 'EDITED_MEANWHILE', 'DISK_FAILED', 'APPROVAL_NEEDED'))

/** What is said of a card that a device was asked for. */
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
  /** Orders by what a person says, types or scans, or the last ones that were made. */
  find: reads('cashier').input(findOrders).output(foundOrders),
  /** One order with what its page needs, live: each change, wherever it was made, is a snapshot. */
  view: reads('cashier').input(whichOrder).output(feedOf(orderView, orderView)).errors(refusing('NOT_FOUND')),

  /**
   * Takes a sale back as if it had not been made: each payment goes back the way it came.
   */
  void: changes('void').input(step.extend({ reason })).errors(refusing('GIFT_TOO_LOW')),
  /** Gives tickets and money back, all or part. */
  refund: changes('refund')
    .input(step.extend({ places, amountMinor, to: refundMethod, reason }))
    .errors(refusing('NOT_ITS_TICKETS', 'REFUND_TOO_HIGH', 'GIFT_TOO_LOW')),
  /** Tickets against those of a basket, with what they cost more paid or what they cost less given back. */
  exchange: changes('exchange')
    .input(step.extend({ from: places, basketId: id, payments, to: refundMethod }))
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
      ),
    ),
  /**
   * Writes down that a card is asked for what an exchange will cost more, before the device is asked: a crash finds it
   * there. The exchange that it pays ends it, else `settlePayment`; what was charged then is due back.
   */
  askCard: changes('card-asked').input(step.extend({ amountMinor: amountMinor.min(1) })),
  /** Two orders change places of the same ticket type. */
  swap: changes('swap')
    .input(step.extend({ place, with: z.strictObject({ orderId: id, place }) }))
    .errors(refusing('NOT_ITS_TICKETS', 'LIMIT_EXCEEDED')),
  /** Books a payment to the method it was really made by. */
  correctPayment: changes('payment-corrected')
    .input(step.extend({ paymentId: id, method: z.enum(['cash', 'card']) }))
    .errors(refusing('TOO_LATE')),
  /** Re-enters what was handed over in cash: what it paid stays, and what was to be given back is another sum. */
  correctTendered: changes('tendered-corrected')
    .input(step.extend({ paymentId: id, tenderedMinor: amountMinor, reason }))
    .errors(refusing('TOO_LATE', 'PAYMENT_WRONG')),

  /**
   * Pays and hands out what was reserved, or is on an invoice. With a card among the payments the order waits for its
   * device, as after `selling.beginPayment`.
   */
  collect: changes('sale')
    .input(step.extend({ payments: z.array(collectTender).max(10) }))
    .errors(refusing('PAYMENT_WRONG', 'GIFT_TOO_LOW')),
  extendReservation: changes('reservation-extended')
    .input(step.extend({ until: instant }))
    .errors(refusing('IN_THE_PAST', 'INVOICED')),
  releaseReservation: changes('reservation-let-go').input(step).errors(refusing('INVOICED')),

  /** The invoices that are not paid, the one that was due first at the head. */
  openInvoices: reads('cashier')
    .input(z.strictObject({}))
    .output(z.looseObject({ invoices: z.array(openInvoice) })),
  /** Lets go of what is on an invoice that nobody pays; its number stays given. */
  cancelInvoice: changes('invoice-cancelled').input(step.extend({ reason: reason.unwrap() })),

  /**
   * The last word on the card that the order waits for. `charged`: the next one is asked, or the order is sold;
   * `not-charged`: it is let go, and what other cards paid is due back; `refund-due`: likewise, and this one was charged,
   * too. What was reserved before is so again. Without the device's own word a supervisor (a manager) looks and says which
   * it is, and how that is known.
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
   * Pays another way what one card was to pay: its device's last word is no, and the places are the customer's
   * throughout. Another card among the payments is asked next.
   */
  payInstead: changes('card-replaced')
    .input(step.extend({ paymentId: id, payments: z.array(tender).min(1).max(10) }))
    .errors(refusing('PAYMENT_WRONG', 'GIFT_TOO_LOW')),
  /** What is due back has gone back: of an order that was let go, or of a cancelled event. */
  paidBack: changes('paid-back').input(step),

  /** What became of a step whose answer was lost, as a certainty. */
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
