import { z } from 'zod'
import { currencyDigits } from '../base/currencies'

/**
 * Where a venue's payments go. A real venue is always `live`. The demo and training mode use the `simulation`, or a
 * Stripe sandbox (`test`), so no report ever has to tell test payments from real ones.
 */
export const stripeMode = z.enum(['live', 'test', 'simulation'])
export type StripeMode = z.infer<typeof stripeMode>

export const apiVersion = '2026-12-16.endive'

/** The mode of a restricted or secret key. Undefined for any other text, such as a publishable key. */
export const modeOfKey = (key: string) =>
  /^[rs]k_(live|test)_\w{8,}$/.exec(key)?.[1] as 'live' | 'test' | undefined

/** The permissions that a restricted key needs. */
export const stripePermission = z.enum([
  'account',
  'payment-intents',
  'refunds',
  'disputes',
  'events',
  'terminal',
  'payment-links',
  'checkout-sessions',
  'products',
  'prices',
])
export type StripePermission = z.infer<typeof stripePermission>

/** Stripe's dashboard uses these English names. */
export const permissionNames: Record<StripePermission, string> = {
  account: 'Accounts and Basic Business Contact Information (read)',
  'payment-intents': 'Payment Intents (write)',
  refunds: 'Charges and Refunds (write)',
  disputes: 'Disputes (read)',
  events: 'Events (read)',
  terminal: 'Terminal (write)',
  'payment-links': 'Payment Links (write)',
  'checkout-sessions': 'Checkout Sessions (write)',
  products: 'Products (write)',
  prices: 'Prices (write)',
}

/** Why a call to Stripe failed. After `unreachable` or `failing`, the call may have been carried out. */
export const stripeTrouble = z.enum([
  'not-set-up',
  'no-key',
  'key-revoked',
  'lacks-permission',
  'unreachable',
  'busy',
  'failing',
  'rejected',
])
export type StripeTrouble = z.infer<typeof stripeTrouble>

const withoutDecimals = new Set('BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF'.split(' '))
const withThreeDecimals = new Set('BHD JOD KWD OMR TND'.split(' '))

/** Stripe counts some currencies, such as ISK and UGX, in hundredths although they have no cents. */
const factorOf = (currency: string) =>
  10 **
  ((withoutDecimals.has(currency) ? 0 : withThreeDecimals.has(currency) ? 3 : 2) - currencyDigits(currency))

export const toStripeAmount = (amountMinor: number, currency: string) => ({
  amount: Math.round(amountMinor * factorOf(currency)),
  currency: currency.toLowerCase(),
})

export function fromStripeAmount({ amount, currency: code }: { amount: number; currency: string }) {
  const currency = code.toUpperCase()
  return { amountMinor: Math.round(amount / factorOf(currency)), currency }
}

const withMinimumOf50 = new Set('AUD CAD CHF EUR JPY NZD USD'.split(' '))
const minimums: Record<string, number> = { CZK: 1500, DKK: 250, GBP: 30, NOK: 300, PLN: 200, SEK: 300 }

/** The smallest amount that Stripe charges. For other currencies, Stripe's own refusal is shown. */
export const minimumChargeMinor = (currency: string): number =>
  minimums[currency] ?? (withMinimumOf50.has(currency) ? 50 : 1)
