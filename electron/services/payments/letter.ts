import type Stripe from 'stripe'
import { z } from 'zod'
import { id } from '#shared/base/ids'
import { amountMinor, currency } from '#shared/base/money'
import { catalogueFor } from '#shared/languages/all'
import type { Order } from '#shared/orders/order'
import { stateOf } from '#shared/orders/order-states'
import { fromStripeAmount } from '#shared/stripe/stripe'
import type { Op } from '../../cluster/etcd/model'
import { instantOf } from '../../platform/clock'
import { envelopeFor, letterParts, type MailTemplate, mailKind } from '../mail'
import { readOrder } from '../orders'
import { idFor, type PaymentParts } from './parts'

const notTakenMail = mailKind(
  'payment-not-taken',
  z.looseObject({ orderId: id, amountMinor, currency, isGiftSpent: z.boolean().optional() }),
)

/** Tells the customer that an authorised payment was cancelled. Empty if the order has no email address. */
export async function notTakenMailFor(
  parts: PaymentParts,
  order: Order,
  intent: Stripe.PaymentIntent,
  isGiftSpent: boolean,
): Promise<Op[]> {
  const mailId = idFor(intent.id, 'not taken')
  const { email } = intent.metadata
  const envelope =
    email && !order.buyer
      ? {
          mailId,
          ...(await payerAt(parts, order, email)),
          language: order.language,
          at: instantOf(parts.clock),
        }
      : await envelopeFor(parts, order, mailId)
  const data = { orderId: order.orderId, ...fromStripeAmount(intent), isGiftSpent }
  return envelope ? [notTakenMail.queue({ ...envelope, data })] : []
}

/** An unpaid online order has no buyer. A known customer's message is stored under their record, where an erasure finds it. */
async function payerAt({ customers }: PaymentParts, { orderId }: Order, address: string) {
  const username = await customers.knownAt(address)
  return username ? { to: { username } } : { to: { address }, orderId }
}

export const notTakenWriter = (parts: PaymentParts): MailTemplate =>
  notTakenMail.writer(async ({ orderId, amountMinor, currency, isGiftSpent }, reader) => {
    const order = await readOrder(parts.connection, orderId)
    const { mailText, format } = catalogueFor(reader)
    const text = mailText.letter.notTaken
    const { owes, keepsPlacesAs } = stateOf(order)
    const fate = keepsPlacesAs === 'none' ? 'ended' : owes && order.status !== 'paying' ? 'open' : 'paid'
    return {
      subject: text.subject(order.number),
      body: [
        text.says(format.formatMoney(amountMinor, currency), order.number),
        ...(isGiftSpent ? [text.giftSpent] : []),
        text.order[fate],
        ...letterParts(parts, reader).performances(order.lines),
      ],
    }
  })
