import type Stripe from 'stripe'
import { newId } from '#shared/base/ids'
import { isRefusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { PaymentRequest } from '#shared/payments/payments'
import type { Op } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import { reviewLink } from './links'
import { subscribe } from './online-payment'
import { type PaymentParts, readRequest } from './parts'
import { type PageSubject, stripePageFor } from './stripe-page'

const { paymentRequest } = keyspace

/** Stripe's minimum is 30 minutes, by its own clock. A till closes the session earlier, when the reservation ends. */
const sessionMs = 40 * 60_000
/** Proxies give up on a request after a minute or two. */
const patienceMs = 45_000

type NewCheckout = Omit<PageSubject, 'requestId' | 'checkout'> & {
  checkout: NonNullable<PaymentRequest['checkout']>
  name: string
  email: string
  /** Where Stripe's page leads, whether or not the customer has paid. */
  returnUrl: string
}

export type Checkouts = ReturnType<typeof createCheckouts>

/** A rush can keep Stripe at its rate limit for longer than the few seconds that other calls wait. */
async function patiently<T>({ clock }: PaymentParts, work: () => Promise<T>): Promise<T> {
  for (const untilMs = clock.monotonic() + patienceMs; ; )
    try {
      return await work()
    } catch (error) {
      const isBusy = isRefusal(error, 'STRIPE_FAILED') && error.data.why === 'busy'
      if (!isBusy || clock.monotonic() > untilMs) throw error
    }
}

/** Payments for the online shop's orders. They are finished by the same code as payment links. */
export const createCheckouts = (parts: PaymentParts) => ({
  /**
   * Opens a Checkout Session for an order that does not exist yet. A session that is never stored just expires, because
   * nobody learns its address.
   * @returns the write that stores it, for the transaction that creates the order @throws Refusal `STRIPE_FAILED`
   */
  async open(wanted: NewCheckout): Promise<(order: Order) => Op[]> {
    const { clock, terminalId, stripe } = parts
    const { orderId, amountMinor, currency, checkout, name, email, returnUrl, language } = wanted
    const requestId = newId()
    const { page } = await stripePageFor(parts, { ...wanted, requestId })
    const params: Stripe.Checkout.SessionCreateParams = {
      ...page,
      payment_intent_data: { ...page.payment_intent_data, metadata: { ...page.metadata, name, email } },
      mode: 'payment',
      allowed_payment_method_types: ['card'],
      customer_email: email,
      locale: language === 'de' ? 'de' : 'auto',
      success_url: returnUrl,
      cancel_url: returnUrl,
      expires_at: Math.round((clock.now() + sessionMs) / 1_000),
    }
    const { id, url } = await patiently(parts, () => stripe.call(api => api.checkout.sessions.create(params)))
    const request = { orderId, amountMinor, currency, checkout, requestId, terminalId, stripeId: id }
    return ({ number }) => [
      put(
        paymentRequest.key(orderId),
        paymentRequest.encode({ ...request, number, url: url ?? returnUrl, at: instantOf(clock) }),
      ),
    ]
  },
  /** The request with which the order can still be paid, if there is one. */
  requestOf: async (orderId: string) => (await readRequest(parts, orderId))?.request,
  /** Asks Stripe, and finishes the payment if it has been made. @throws Refusal `STRIPE_FAILED`, `EDITED_MEANWHILE` */
  check: (orderId: string) => reviewLink(parts, orderId),
  /** Like `check`, but the order cannot be paid afterwards. */
  end: (orderId: string) => patiently(parts, () => reviewLink(parts, orderId, { endsCheckout: true })),
  subscribe: (order: Order) => subscribe(parts, order),
})
