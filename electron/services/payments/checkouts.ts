import { newId } from '#shared/base/ids'
import type { Order } from '#shared/orders/order'
import type { PaymentRequest } from '#shared/payments/payments'
import { absent, put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { reviewLink } from './links'
import { subscribe } from './online-payment'
import { type PaymentParts, readRequest } from './parts'
import { type PageSubject, stripePageFor } from './stripe-page'

/** Stripe's minimum is 30 minutes, by its own clock. A till closes the session earlier, when the reservation ends. */
const sessionMs = 40 * 60_000

type NewCheckout = Omit<PageSubject, 'requestId' | 'checkout'> & {
  checkout: NonNullable<PaymentRequest['checkout']>
  email: string
  /** Where Stripe's page leads, whether or not the customer has paid. */
  returnUrl: string
}

export type Checkouts = ReturnType<typeof createCheckouts>

/** Payments for the online shop's orders. They are finished by the same code as payment links. */
export const createCheckouts = (parts: PaymentParts) => ({
  /**
   * Opens a Checkout Session, and only then calls `reserve`, so that a failure at Stripe leaves the basket as it was.
   * @returns the address of Stripe's page @throws Refusal `STRIPE_FAILED`, and those of `reserve`
   */
  async start(wanted: NewCheckout, reserve: () => Promise<Order>): Promise<string> {
    const { connection, clock, terminalId } = parts
    const { orderId, amountMinor, currency, checkout, email, returnUrl, language } = wanted
    const requestId = newId()
    const { page } = await stripePageFor(parts, { ...wanted, requestId })
    const session = await parts.stripe.call(api =>
      api.checkout.sessions.create({
        ...page,
        mode: 'payment',
        allowed_payment_method_types: ['card'],
        customer_email: email,
        locale: language === 'de' ? 'de' : 'auto',
        success_url: returnUrl,
        cancel_url: returnUrl,
        expires_at: Math.round((clock.now() + sessionMs) / 1_000),
      }),
    )
    const { number } = await reserve()
    const url = session.url ?? returnUrl
    const key = keyspace.paymentRequest.key(orderId)
    const request = { orderId, number, amountMinor, currency, checkout, requestId, stripeId: session.id, url }
    const value = keyspace.paymentRequest.encode({ ...request, terminalId, at: instantOf(clock) })
    await connection.txn({ compare: [absent(key)], success: [put(key, value)] })
    return url
  },
  /** The address at which the order can still be paid, if there is one. */
  urlOf: async (orderId: string) => (await readRequest(parts, orderId))?.request.url,
  /** Asks Stripe, and finishes the payment if it has been made. @throws Refusal `STRIPE_FAILED`, `EDITED_MEANWHILE` */
  check: (orderId: string) => reviewLink(parts, orderId),
  /** Like `check`, but the order cannot be paid afterwards. */
  end: (orderId: string) => reviewLink(parts, orderId, { endsCheckout: true }),
  subscribe: (order: Order) => subscribe(parts, order),
})
