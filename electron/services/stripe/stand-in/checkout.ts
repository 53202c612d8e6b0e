import type Stripe from 'stripe'
import { z } from 'zod'
import { ApiError } from './answers'
import { add, type Context, daySeconds, emit, find, newId, stamp } from './ledger'
import type { Link, Offer, Session } from './objects'
import { currency, type Fields, flag, integer, listOf, metadata, optionalText, text } from './parameters'
import { cancel, confirm, createIntent, intentFields, requireChargeable } from './payments'
import { readRoutes, route } from './routes'

const address = z.url({ protocol: /^https?$/ })
const onlyCards = listOf(z.literal('card')).exactOptional()
const note = z.strictObject({ message: text(1_200) }).exactOptional()

/** Some accounts use Managed Payments by default, which refuses custom text and a choice of payment methods. */
const unmanaged = z.strictObject({ enabled: z.literal('false').transform(() => false) })

const offerFields = z.object({
  line_items: listOf(
    z.strictObject({
      quantity: integer(1),
      price_data: z.strictObject({
        currency,
        unit_amount: integer(),
        product_data: z.strictObject({ name: text(250), description: optionalText }),
      }),
    }),
    20,
  ),
  custom_text: z.strictObject({ submit: note, after_submit: note }).exactOptional(),
  payment_intent_data: z.strictObject(intentFields).exactOptional(),
  submit_type: z.enum(['auto', 'book', 'pay']).exactOptional(),
  metadata,
} satisfies Fields<Stripe.PaymentLinkCreateParams>)

function offerOf({
  line_items,
  custom_text = {},
  payment_intent_data = {},
}: z.output<typeof offerFields>): Offer {
  const [currency, other] = new Set(line_items.map(line => line.price_data.currency))
  if (!currency || other)
    throw new ApiError('All line items must have the same currency.', { param: 'line_items' })
  const lines = line_items.map(({ quantity, price_data }) => ({
    ...price_data.product_data,
    quantity,
    amount: quantity * price_data.unit_amount,
  }))
  const amount = lines.reduce((total, line) => total + line.amount, 0)
  requireChargeable(amount, currency)
  return {
    lines,
    amount,
    currency,
    notes: Object.values(custom_text).map(note => note.message),
    intent: payment_intent_data,
  }
}

export const pageUrl = (url: string, id: string): string => `${url}/pay/${id}`

function createSession(context: Context, offer: Offer, given: Partial<Session>): Session {
  const start = stamp(context, context.livemode ? 'cs_live' : 'cs_test')
  const session = add(context.sessions, {
    ...start,
    object: 'checkout.session',
    amount_total: offer.amount,
    currency: offer.currency,
    mode: 'payment',
    status: 'open',
    payment_status: 'unpaid',
    payment_intent: null,
    url: pageUrl(context.url, start.id),
    payment_link: given.payment_link ?? null,
    cancel_url: given.cancel_url ?? null,
    success_url: given.success_url ?? null,
    client_reference_id: given.client_reference_id ?? null,
    customer_email: given.customer_email ?? null,
    expires_at: given.expires_at ?? context.now + daySeconds,
    locale: given.locale ?? null,
    metadata: { ...given.metadata },
  })
  context.offers.set(session.id, offer)
  context.deadlines.set(session.id, session.expires_at)
  return session
}

/** Every visit to a link starts a session of its own. */
export const visit = (context: Context, link: Link): Session =>
  createSession(context, find(context.offers, link.id), {
    payment_link: link.id,
    metadata: link.metadata,
  })

function end(context: Context, session: Session, status: 'complete' | 'expired'): void {
  session.status = status
  session.url = null
  context.deadlines.delete(session.id)
  emit(context, status === 'complete' ? 'checkout.session.completed' : 'checkout.session.expired', session)
}

/** Tries a card in an open session, even if its link has been deactivated since it was opened. */
export function pay(context: Context, session: Session, number: string): void {
  const offer = find(context.offers, session.id)
  session.payment_intent ??= createIntent(context, {
    ...offer.intent,
    amount: offer.amount,
    currency: offer.currency,
  }).id
  const intent = find(context.intents, session.payment_intent)
  context.offers.set(intent.id, offer)
  confirm(context, intent, 'card', number)
  if (intent.last_payment_error) return
  if (intent.status === 'succeeded') session.payment_status = 'paid'
  const link = context.links.get(session.payment_link ?? '')
  const completed = link?.restrictions?.completed_sessions
  if (completed && ++completed.count >= completed.limit) link.active = false
  end(context, session, 'complete')
}

export function expire(context: Context, session: Session): Session {
  if (session.status !== 'open')
    throw new ApiError(
      `Only an open Checkout Session can be expired. This one has a status of ${session.status}.`,
    )
  if (session.payment_intent) cancel(context, find(context.intents, session.payment_intent), 'automatic')
  end(context, session, 'expired')
  return session
}

export const checkoutRoutes = [
  route(
    'POST /v1/payment_links',
    {
      ...offerFields.shape,
      managed_payments: unmanaged,
      payment_method_types: onlyCards,
      inactive_message: text(500).exactOptional(),
      restrictions: z
        .strictObject({ completed_sessions: z.strictObject({ limit: integer(1) }) })
        .exactOptional(),
      after_completion: z
        .strictObject({
          type: z.literal('hosted_confirmation'),
          hosted_confirmation: z.strictObject({ custom_message: text(500) }).exactOptional(),
        })
        .exactOptional(),
    } satisfies Fields<Stripe.PaymentLinkCreateParams>,
    (context, given) => {
      const offer = offerOf(given)
      const id = newId('plink')
      const completed = given.restrictions?.completed_sessions
      context.offers.set(id, offer)
      return add(context.links, {
        id,
        object: 'payment_link',
        livemode: context.livemode,
        active: true,
        after_completion: given.after_completion ?? { type: 'hosted_confirmation' },
        currency: offer.currency,
        inactive_message: given.inactive_message ?? null,
        metadata: given.metadata ?? {},
        restrictions: completed ? { completed_sessions: { ...completed, count: 0 } } : null,
        url: pageUrl(context.url, id),
      })
    },
  ),
  route(
    'POST /v1/payment_links/:id',
    { active: flag } satisfies Fields<Stripe.PaymentLinkUpdateParams>,
    (context, { active }, id) => {
      const link = find(context.links, id)
      link.active = active ?? link.active
      return link
    },
  ),
  route(
    'POST /v1/checkout/sessions',
    {
      ...offerFields.shape,
      mode: z.literal('payment'),
      managed_payments: unmanaged,
      allowed_payment_method_types: onlyCards,
      cancel_url: address.exactOptional(),
      success_url: address.exactOptional(),
      client_reference_id: text(200).exactOptional(),
      customer_email: z.email({ pattern: z.regexes.unicodeEmail }).exactOptional(),
      expires_at: integer().exactOptional(),
      locale: z
        .string()
        .regex(/^(auto|[a-z]{2,3}|en-GB|es-419|fr-CA|pt-BR|zh-HK|zh-TW)$/)
        .exactOptional(),
    } satisfies Fields<Stripe.Checkout.SessionCreateParams>,
    (context, given) => {
      const seconds = given.expires_at === undefined ? daySeconds : given.expires_at - context.now
      if (seconds < 30 * 60 || seconds > daySeconds)
        throw new ApiError(
          'A Checkout Session must expire between 30 minutes and 24 hours after its creation.',
          { param: 'expires_at' },
        )
      return createSession(context, offerOf(given), given)
    },
  ),
  route('POST /v1/checkout/sessions/:id/expire', {}, (context, _, id) =>
    expire(context, find(context.sessions, id)),
  ),
  ...readRoutes('/v1/payment_links', context => context.links, { active: flag }),
  ...readRoutes('/v1/checkout/sessions', context => context.sessions, {
    payment_intent: optionalText,
    payment_link: optionalText,
    status: z.enum(['open', 'complete', 'expired']).exactOptional(),
  } satisfies Fields<Stripe.Checkout.SessionListParams>),
]
