import type Stripe from 'stripe'
import { z } from 'zod'
import { ApiError } from './answers'
import { add, type Context, emit, find, newId } from './ledger'
import type { CardType, Intent, Reader } from './objects'
import { type Fields, flag, integer, metadata, optionalText, text } from './parameters'
import { confirm, declineOf, requireLocalCurrency, testCards } from './payments'
import { createRefund, refundable, refundFields } from './refunds'
import { readRoutes, route } from './routes'

type Action = NonNullable<Reader['action']>

const devices = new Map<string, Reader['device_type']>([
  ['simulated-wpe', 'simulated_wisepos_e'],
  ['simulated-s700', 'simulated_stripe_s700'],
  ['simulated-s710', 'simulated_stripe_s710'],
])

/** Gives a reader a new action, or none. This replaces an action that is still waiting for a card. */
function command(context: Context, reader: Reader, action?: Pick<Action, 'type'> & Partial<Action>): Reader {
  const state = context.readerStates.get(reader.id)
  if (state === 'offline')
    throw new ApiError('Reader is currently offline.', { code: 'terminal_reader_offline' })
  if (state === 'authorising')
    throw new ApiError('Reader is currently busy.', { code: 'terminal_reader_busy' })
  reader.action = action
    ? { status: 'in_progress', api_error: null, failure_code: null, failure_message: null, ...action }
    : null
  if (state === 'timing-out')
    throw new ApiError('The reader did not respond in time.', { code: 'terminal_reader_timeout' })
  return reader
}

function waitingAction({ action }: Reader): Action {
  if (action?.status !== 'in_progress') throw new ApiError('The reader is not waiting for a card.')
  return action
}

function finish(
  context: Context,
  reader: Reader,
  failure: { code?: string; message?: string } | null,
): Reader {
  const action = waitingAction(reader)
  action.status = failure ? 'failed' : 'succeeded'
  action.failure_code = failure?.code ?? null
  action.failure_message = failure?.message ?? null
  if (context.readerStates.get(reader.id) === 'authorising') context.readerStates.delete(reader.id)
  emit(context, `terminal.reader.action_${failure ? 'failed' : 'succeeded'}`, reader)
  return reader
}

export const cancelAtReader = (context: Context, reader: Reader): Reader =>
  finish(context, reader, { code: 'customer_canceled', message: 'The customer canceled this action.' })

/** Presents a card. Without a `type`, it is of the type that the reader is asking for. */
export function present(context: Context, reader: Reader, number: string, type?: CardType): Reader {
  const action = waitingAction(reader)
  const { process_payment_intent: payment, refund_payment: refund } = action
  let decline: Intent['last_payment_error'] = declineOf(number)
  if (payment) {
    const intent = find(context.intents, payment.payment_intent)
    const { moto = false } = payment.process_config
    const used = type ?? (moto ? 'card' : 'card_present')
    if (!intent.payment_method_types.includes(used) || moto !== (used === 'card'))
      throw new ApiError(`The reader is not waiting for a payment method of type ${used}.`, { param: 'type' })
    if (intent.status !== 'requires_payment_method')
      return finish(context, reader, {
        code: 'payment_intent_unexpected_state',
        message: `The PaymentIntent has a status of ${intent.status}.`,
      })
    confirm(context, intent, used, number)
    decline = intent.last_payment_error
  } else if (refund && !decline) refund.refund = createRefund(context, refund, 'reader').id
  action.api_error = decline
  return finish(context, reader, decline)
}

/** The card is charged, but the reader loses its connection before it hears so, and reports a failure. */
export function presentUnconfirmed(context: Context, reader: Reader): void {
  const intent = find(context.intents, waitingAction(reader).process_payment_intent?.payment_intent ?? '')
  if (intent.status === 'requires_payment_method') confirm(context, intent, 'card_present', testCards.good)
  finish(context, reader, { code: 'connection_error', message: 'Could not connect to Stripe.' })
}

type PresentParameters = NonNullable<
  Parameters<Stripe['testHelpers']['terminal']['readers']['presentPaymentMethod']>[1]
>
const presented = z.strictObject({ number: optionalText }).exactOptional()

function requiredIn(country: string): ('line1' | 'city' | 'state' | 'postal_code')[] {
  if (country === 'GI') return ['line1']
  if (/BG|CY|HR|IE|MT|SG|SI/.test(country)) return ['line1', 'postal_code']
  return ['line1', 'city', 'postal_code', ...(/AU|CA|ES|IT|JP|US/.test(country) ? (['state'] as const) : [])]
}

export const terminalRoutes = [
  route(
    'POST /v1/terminal/locations',
    {
      display_name: text(1_000),
      address: z.strictObject({
        country: z.string().length(2),
        line1: optionalText,
        line2: optionalText,
        city: optionalText,
        state: optionalText,
        postal_code: optionalText,
      }),
      metadata,
    } satisfies Fields<Stripe.Terminal.LocationCreateParams>,
    ({ locations, livemode }, { display_name, address, metadata = {} }) => {
      const missing = requiredIn(address.country).find(field => !address[field])
      const param = `address[${missing}]`
      if (missing) throw new ApiError(`A location in ${address.country} needs ${param}.`, { param })
      const id = newId('tml')
      return add(locations, { id, object: 'terminal.location', livemode, display_name, address, metadata })
    },
  ),
  route(
    'POST /v1/terminal/readers',
    {
      registration_code: text(),
      location: text(),
      label: optionalText,
      metadata,
    } satisfies Fields<Stripe.Terminal.ReaderCreateParams>,
    (context, given) => {
      const device = devices.get(given.registration_code)
      if (!device)
        throw new ApiError('The registration code is invalid or has expired.', { param: 'registration_code' })
      return add(context.readers, {
        id: newId('tmr'),
        object: 'terminal.reader',
        livemode: context.livemode,
        action: null,
        device_type: device,
        label: given.label ?? given.registration_code,
        location: find(context.locations, given.location, 'location').id,
        metadata: given.metadata ?? {},
        serial_number: newId('simulated'),
        status: 'online',
      })
    },
  ),
  route('DELETE /v1/terminal/readers/:id', {}, ({ readers }, _, id) => ({
    id,
    object: find(readers, id).object,
    deleted: readers.delete(id),
  })),
  route(
    'POST /v1/terminal/readers/:id/process_payment_intent',
    {
      payment_intent: text(),
      // Stripe enables `moto` for an account on request, and leaves it out of the SDK's types.
      process_config: z
        .strictObject({ skip_tipping: flag, enable_customer_cancellation: flag, moto: flag })
        .exactOptional(),
    } satisfies Fields<Stripe.Terminal.ReaderProcessPaymentIntentParams>,
    (context, { payment_intent, process_config = {} }, id) => {
      const reader = find(context.readers, id)
      const intent = find(context.intents, payment_intent, 'payment_intent')
      const type = process_config.moto ? 'card' : 'card_present'
      if (intent.status !== 'requires_payment_method')
        throw new ApiError(`A PaymentIntent with a status of ${intent.status} cannot be processed.`, {
          code: 'intent_invalid_state',
        })
      if (!intent.payment_method_types.includes(type))
        throw new ApiError(`The PaymentIntent must allow the payment method type ${type}.`, {
          param: 'payment_intent',
        })
      requireLocalCurrency(context, intent.currency)
      return command(context, reader, {
        type: 'process_payment_intent',
        process_payment_intent: { payment_intent, process_config },
      })
    },
  ),
  route(
    'POST /v1/terminal/readers/:id/refund_payment',
    {
      ...refundFields.shape,
      refund_payment_config: z.strictObject({ enable_customer_cancellation: flag }).exactOptional(),
    } satisfies Fields<Stripe.Terminal.ReaderRefundPaymentParams>,
    (context, given, id) => {
      const reader = find(context.readers, id)
      const { charge, amount } = refundable(context, given, 'reader')
      const refund_payment = {
        payment_intent: charge.payment_intent,
        charge: charge.id,
        amount,
        metadata: given.metadata ?? {},
      }
      return command(context, reader, { type: 'refund_payment', refund_payment })
    },
  ),
  route('POST /v1/terminal/readers/:id/cancel_action', {}, (context, _, id) =>
    command(context, find(context.readers, id)),
  ),
  route(
    'POST /v1/test_helpers/terminal/readers/:id/present_payment_method',
    {
      type: z.enum(['card', 'card_present', 'interac_present']).exactOptional(),
      card: z
        .strictObject({ number: text(), exp_month: integer(1, 12), exp_year: integer(), cvc: optionalText })
        .exactOptional(),
      card_present: presented,
      interac_present: presented,
    } satisfies Fields<PresentParameters>,
    (context, { type, card, card_present, interac_present }, id) => {
      if (context.livemode) throw new ApiError('Test helpers are only available in test mode.')
      const { number = type === 'interac_present' ? testCards.interac : testCards.good } =
        card ?? card_present ?? interac_present ?? {}
      return present(context, find(context.readers, id), number, type)
    },
  ),
  ...readRoutes('/v1/terminal/locations', context => context.locations, {}),
  ...readRoutes('/v1/terminal/readers', context => context.readers, {
    location: optionalText,
    status: optionalText,
  }),
]
