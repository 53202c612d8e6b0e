import { isRefusal } from '#shared/contract/refusals'
import { type StripePermission, stripePermission } from '#shared/stripe/stripe'
import { isRejected, type StripeCall } from './client'

/** For each permission, the requests that Stripe forbids without it. */
const probes: Record<StripePermission, readonly (readonly ['GET' | 'POST', string])[]> = {
  account: [['GET', 'account']],
  'payment-intents': [['POST', 'payment_intents']],
  refunds: [['POST', 'refunds']],
  disputes: [['GET', 'disputes?limit=1']],
  events: [['GET', 'events?limit=1']],
  terminal: [
    ['POST', 'terminal/locations'],
    ['POST', 'terminal/readers'],
  ],
  'payment-links': [['POST', 'payment_links']],
  'checkout-sessions': [['POST', 'checkout/sessions']],
  products: [['POST', 'products']],
  prices: [['POST', 'prices']],
}

/** Stripe rejects a request with an unknown parameter, so a probe never creates anything. */
const unknownParameter = { permission_check: 'true' }

/**
 * The permissions that a key lacks. Stripe has no call that lists them, so each one is tried.
 * @throws Refusal `STRIPE_FAILED`
 */
export async function missingPermissions(call: StripeCall): Promise<StripePermission[]> {
  const isForbidden = ([method, path]: readonly ['GET' | 'POST', string]) =>
    call(stripe => stripe.rawRequest(method, `/v1/${path}`, method === 'POST' ? unknownParameter : {})).then(
      () => false,
      (error: unknown) => {
        if (isRefusal(error, 'STRIPE_FAILED') && error.data.why === 'lacks-permission') return true
        if (isRejected(error)) return false
        throw error
      },
    )
  const missing = await Promise.all(
    stripePermission.options.map(async name =>
      (await Promise.all(probes[name].map(isForbidden))).includes(true) ? [name] : [],
    ),
  )
  return missing.flat()
}
