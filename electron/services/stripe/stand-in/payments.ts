import type Stripe from 'stripe'
import { z } from 'zod'
import { ApiError } from './answers'
import { add, type Context, daySeconds, emit, find, stamp } from './ledger'
import type { CardType, Charge, Intent } from './objects'
import { currency, type Fields, integer, listOf, metadata, optionalText } from './parameters'
import { readRoutes, route } from './routes'

export const testCards = {
  good: '4242424242424242',
  declined: '4000000000000002',
  interac: '4506445006931933',
}

const declines: Record<string, string> = {
  [testCards.declined]: 'generic_decline',
  '4000000000009995': 'insufficient_funds',
}

export const declineOf = (number: string) =>
  declines[number] === undefined
    ? null
    : ({
        type: 'card_error',
        code: 'card_declined',
        decline_code: declines[number],
        message: 'Your card was declined.',
      } as const)

const minimums: Record<string, number> = {
  gbp: 30,
  aed: 200,
  czk: 1_500,
  dkk: 250,
  hkd: 400,
  huf: 17_500,
  mxn: 1_000,
  myr: 200,
  nok: 300,
  pln: 200,
  ron: 200,
  sek: 300,
  thb: 1_000,
}

export function requireChargeable(amount: number, currency: string): void {
  const least = minimums[currency] ?? 50
  if (amount < least)
    throw new ApiError(`Amount must be at least ${least} in the smallest unit of ${currency}.`, {
      code: 'amount_too_small',
      param: 'amount',
    })
  if (amount > 99_999_999)
    throw new ApiError('Amount must have at most eight digits.', {
      code: 'amount_too_large',
      param: 'amount',
    })
}

export function requireLocalCurrency(context: Context, currency: string): void {
  if (currency !== context.currency)
    throw new ApiError(
      `The card_present source type with currency ${currency} is not supported in ${context.country}.`,
      { param: 'currency' },
    )
}

export function createIntent(context: Context, given: Stripe.PaymentIntentCreateParams): Intent {
  const types = given.allowed_payment_method_types ?? ['card']
  requireChargeable(given.amount, given.currency)
  if (types.includes('card_present')) requireLocalCurrency(context, given.currency)
  return add(context.intents, {
    ...stamp(context, 'pi'),
    object: 'payment_intent',
    amount: given.amount,
    currency: given.currency,
    status: 'requires_payment_method',
    allowed_payment_method_types: given.allowed_payment_method_types ?? null,
    payment_method_types: types.filter(type => type !== 'interac_present' || given.currency === 'cad'),
    amount_capturable: 0,
    amount_received: 0,
    canceled_at: null,
    cancellation_reason: null,
    capture_method: given.capture_method ?? 'automatic_async',
    description: given.description ?? null,
    last_payment_error: null,
    latest_charge: null,
    metadata: { ...given.metadata } as Stripe.Metadata,
  })
}

function detailsOf(type: CardType, number: string): Charge['payment_method_details'] {
  const isInterac = type === 'interac_present'
  const card = { brand: isInterac ? 'interac' : 'visa', last4: number.slice(-4) }
  if (type === 'card') return { type, card }
  const receipt = {
    account_type: isInterac ? 'checking' : 'credit',
    application_cryptogram: '0000000000000000',
    application_preferred_name: isInterac ? 'Interac' : 'Visa Credit',
    authorization_code: '123456',
    authorization_response_code: '3030',
    cardholder_verification_method: 'online_pin',
    dedicated_file_name: isInterac ? 'A0000002771010' : 'A0000000031010',
    terminal_verification_results: '0000000000',
    transaction_status_information: '0000',
  }
  return { type, [type]: { ...card, receipt } }
}

/** Tries a card. If it is declined, the PaymentIntent gets a `last_payment_error` and waits for another. */
export function confirm(context: Context, intent: Intent, type: CardType, number: string): void {
  const cannotBeHeld = type === 'interac_present' && intent.capture_method === 'manual'
  const decline = declineOf(cannotBeHeld ? testCards.declined : number)
  intent.last_payment_error = decline
  intent.latest_charge = add(context.charges, {
    ...stamp(context, 'ch'),
    object: 'charge',
    amount: intent.amount,
    currency: intent.currency,
    status: decline ? 'failed' : 'succeeded',
    amount_captured: 0,
    amount_refunded: 0,
    captured: false,
    disputed: false,
    failure_code: decline?.code ?? null,
    metadata: { ...intent.metadata },
    paid: !decline,
    refunded: false,
    payment_intent: intent.id,
    payment_method_details: detailsOf(type, number),
  }).id
  if (decline) emit(context, 'payment_intent.payment_failed', intent)
  else if (intent.capture_method !== 'manual') capture(context, intent, intent.amount)
  else {
    intent.status = 'requires_capture'
    intent.amount_capturable = intent.amount
    context.deadlines.set(intent.id, context.now + (type === 'card' ? 7 : 2) * daySeconds)
    emit(context, 'payment_intent.amount_capturable_updated', intent)
  }
}

function capture(context: Context, intent: Intent, amount: number): Intent {
  const charge = find(context.charges, intent.latest_charge ?? '')
  charge.captured = true
  charge.amount_captured = amount
  intent.status = 'succeeded'
  intent.amount_capturable = 0
  intent.amount_received = amount
  context.deadlines.delete(intent.id)
  emit(context, 'payment_intent.succeeded', intent)
  return intent
}

export function cancel(context: Context, intent: Intent, reason: Intent['cancellation_reason']): Intent {
  requireStatus(intent, 'canceled', 'requires_payment_method', 'requires_capture')
  intent.status = 'canceled'
  intent.amount_capturable = 0
  intent.canceled_at = context.now
  intent.cancellation_reason = reason
  context.deadlines.delete(intent.id)
  emit(context, 'payment_intent.canceled', intent)
  return intent
}

export function requireStatus({ status }: Intent, verb: string, ...allowed: Intent['status'][]): void {
  if (!allowed.includes(status))
    throw new ApiError(`This PaymentIntent could not be ${verb} because it has a status of ${status}.`, {
      code: 'payment_intent_unexpected_state',
    })
}

export const intentFields = {
  capture_method: z.enum(['automatic', 'automatic_async', 'manual']).exactOptional(),
  description: optionalText,
  metadata,
} satisfies Fields<Stripe.PaymentIntentCreateParams>

export const paymentRoutes = [
  route(
    'POST /v1/payment_intents',
    {
      ...intentFields,
      amount: integer(),
      currency,
      allowed_payment_method_types: listOf(
        z.enum(['card', 'card_present', 'interac_present']),
      ).exactOptional(),
    } satisfies Fields<Stripe.PaymentIntentCreateParams>,
    createIntent,
  ),
  route(
    'POST /v1/payment_intents/:id/capture',
    { amount_to_capture: integer(1).exactOptional() } satisfies Fields<Stripe.PaymentIntentCaptureParams>,
    (context, given, id) => {
      const intent = find(context.intents, id)
      const amount = given.amount_to_capture ?? intent.amount
      requireStatus(intent, 'captured', 'requires_capture')
      if (amount > intent.amount)
        throw new ApiError('The amount to capture is more than was authorized.', { code: 'amount_too_large' })
      return capture(context, intent, amount)
    },
  ),
  route(
    'POST /v1/payment_intents/:id/cancel',
    {
      cancellation_reason: z
        .enum(['abandoned', 'duplicate', 'fraudulent', 'requested_by_customer'])
        .exactOptional(),
    } satisfies Fields<Stripe.PaymentIntentCancelParams>,
    (context, given, id) => {
      const intent = find(context.intents, id)
      if (context.offers.has(id) && intent.status === 'requires_payment_method')
        throw new ApiError(
          'This PaymentIntent belongs to an open Checkout Session. Expire the session instead.',
        )
      return cancel(context, intent, given.cancellation_reason ?? null)
    },
  ),
  ...readRoutes('/v1/payment_intents', context => context.intents, {}),
  ...readRoutes('/v1/charges', context => context.charges, { payment_intent: optionalText }),
]
