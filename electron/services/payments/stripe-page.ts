import { catalogueFor } from '#shared/languages/all'
import type { Order } from '#shared/orders/order'
import { toStripeAmount } from '#shared/stripe/stripe'
import { letterParts, readerOf } from '../mail'
import { venueMarkOf } from '../stripe'
import type { Payable } from './online-payment'
import type { PaymentParts } from './parts'

/** An order from the online shop has no number yet. */
export type PageSubject = Pick<Order, 'orderId' | 'lines' | 'language'> &
  Payable & { requestId: string; number?: string }

/** The parameters that a Payment Link and a Checkout Session share. The card is only authorised on either page. */
export async function stripePageFor(parts: PaymentParts, subject: PageSubject) {
  const { orderId, number, lines, language, requestId } = subject
  const reader = await readerOf(parts, { language })
  const { stripePage: text, tickets } = catalogueFor(reader).mailText.letter
  const titles = [...new Set(lines.map(({ eventId }) => eventId))].map(letterParts(parts, reader).title)
  // A link cannot be edited, and a performance may be postponed while it is open. Its email gives the dates.
  const names = [...new Set(lines.map(({ eventName }) => eventName))]
  const description = (subject.checkout ? titles : names).join('; ').slice(0, 500)
  const name = number ? text.order(number) : tickets(lines.length)
  const { amount, currency } = toStripeAmount(subject.amountMinor, subject.currency)
  const product = { name, ...(description && { description }) }
  const metadata = { venue: venueMarkOf(parts.replica.state), order: orderId, request: requestId }
  const page = {
    line_items: [{ quantity: 1, price_data: { currency, unit_amount: amount, product_data: product } }],
    payment_intent_data: {
      capture_method: 'manual' as const,
      description: number ? name : description || name,
      metadata,
    },
    custom_text: { submit: { message: text.beforePaying } },
    // Some accounts use this by default, and it rules out the other options.
    managed_payments: { enabled: false },
    metadata,
  }
  return { text, page }
}
