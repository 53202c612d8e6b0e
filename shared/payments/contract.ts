import { eventIterator } from '@orpc/contract'
import { z } from 'zod'
import { id } from '../base/ids'
import { mailAddress } from '../base/mail-address'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { stripeMode, stripeTrouble } from '../stripe/stripe'
import { paymentAlert, paymentRequest, queuedRefund } from './payments'

const state = z.looseObject({
  /** Absent until Stripe is set up. */
  mode: stripeMode.optional(),
  hasKey: z.boolean(),
  /** Why payments and refunds are not being completed. `no-key` means that no running till has the key. */
  trouble: stripeTrouble.optional(),
  links: z.array(paymentRequest),
  refunds: z.array(queuedRefund),
  /** The alerts that no manager has dismissed. */
  alerts: z.array(paymentAlert),
  /** The cancelled performances that are being refunded, with the number of orders that Stripe has answered for. */
  batches: z.array(z.looseObject({ eventId: id, done: z.number(), total: z.number() })),
})
export type PaymentsState = z.infer<typeof state>

const nothing = z.looseObject({})

/** Payments and refunds that go through Stripe without the card being present. */
export const paymentsContract = {
  state: reads('cashier').output(eventIterator(state)),
  /** Emails a link for paying the balance of a reserved or invoiced order. An open link for the same amount is sent again. */
  emailLink: writes('cashier')
    .input(z.strictObject({ orderId: id, operationId: id, address: mailAddress.optional() }))
    .output(paymentRequest)
    .errors(
      refusing(
        'NOT_FOUND',
        'ORDER_IS',
        'NO_MAIL_ADDRESS',
        'RESERVATION_OVERDUE',
        'BELOW_STRIPE_MINIMUM',
        'STRIPE_FAILED',
        'EDITED_MEANWHILE',
      ),
    ),
  /** Asks Stripe about the order's payment link now, and completes the sale if the customer has paid. */
  check: reads('cashier')
    .input(z.strictObject({ orderId: id }))
    .output(nothing)
    .errors(refusing('STRIPE_FAILED')),
  /** Starts refunding what these orders are owed through Stripe for a cancelled or postponed performance. */
  refundPerformance: writes('manager')
    .input(z.strictObject({ eventId: id, operationId: id.max(40), orderIds: z.array(id).min(1).max(10_000) }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'STRIPE_FAILED')),
  dismiss: writes('manager')
    .input(z.strictObject({ intentId: paymentAlert.shape.intentId, kind: paymentAlert.shape.kind }))
    .output(nothing)
    .errors(refusing('NOT_FOUND', 'EDITED_MEANWHILE')),
}
