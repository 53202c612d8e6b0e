import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { catalogueFor } from '#shared/languages/all'
import { restMinor, runsOutAt } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import type { PaymentRequest } from '#shared/payments/payments'
import { minimumChargeMinor, toStripeAmount } from '#shared/stripe/stripe'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { reservationClockMs } from '../../terminal/trusted-date'
import { addressOfOrder, dropLinkMails, orderMailFor, readerOf, sendOrder } from '../mail'
import { readOrder } from '../orders'
import { listAll, unlessMissing, unlessRejected, venueMarkOf } from '../stripe'
import { canBePaid } from './online-payment'
import { automatic, findOrder, type PaymentParts } from './parts'
import { reconcile, requireReady } from './reconcile'

const { paymentRequest } = keyspace
type Amount = Pick<PaymentRequest, 'amountMinor' | 'currency'>

const balanceOf = (order: Order): Amount => ({ amountMinor: restMinor(order), currency: order.currency })

/** Until when a link for this amount stays open, in epoch milliseconds. It is 0 if the link must be closed now. */
export function payableUntilMs(parts: PaymentParts, order: Order | undefined, amount: Amount): number {
  // A card at the counter may be declined, and the link must still work afterwards.
  if (order?.status === 'paying' && !openCard(order)?.stripe) return Number.POSITIVE_INFINITY
  if (!order || !canBePaid(parts, order, amount)) return 0
  const until = runsOutAt(order)
  return until ? Date.parse(until) : Number.POSITIVE_INFINITY
}

const isPayable = (parts: PaymentParts, order: Order | undefined, amount: Amount): order is Order =>
  payableUntilMs(parts, order, amount) > reservationClockMs(parts)

async function readRequest({ connection }: PaymentParts, orderId: string) {
  const kv = await connection.get(paymentRequest.key(orderId))
  return kv && { request: paymentRequest.read(kv), isUnchanged: unchanged(kv.key, kv.modRevision) }
}

/**
 * Emails a link for the order's balance. The link is stored before the email is queued, so the customer never gets a link
 * that the tills do not know. If the email cannot be queued, a retry sends the same link.
 * @throws Refusal `NOT_FOUND`, `ORDER_IS`, `NO_MAIL_ADDRESS`, `RESERVATION_OVERDUE`, `BELOW_STRIPE_MINIMUM`,
 * `STRIPE_FAILED`, `EDITED_MEANWHILE`
 */
export async function emailLink(
  parts: PaymentParts,
  by: Actor,
  { orderId, operationId, address }: Input<'payments', 'emailLink'>,
): Promise<PaymentRequest> {
  // The customer may have paid with an earlier link, and a link for another amount must be closed first.
  await reviewLink(parts, orderId)
  const order = await readOrder(parts.connection, orderId)
  const { number, status, currency } = order
  const balance = balanceOf(order)
  const minimumMinor = minimumChargeMinor(currency)
  if (!canBePaid(parts, order, balance)) throw new Refusal('ORDER_IS', { number, status })
  if (!isPayable(parts, order, balance)) throw new Refusal('RESERVATION_OVERDUE', { number })
  if (balance.amountMinor < minimumMinor)
    throw new Refusal('BELOW_STRIPE_MINIMUM', { minimumMinor, currency })
  if (!address && !(await addressOfOrder(parts, order))) throw new Refusal('NO_MAIL_ADDRESS', {})
  const request = await parts.inTurn(orderId, async () => {
    const open = await readRequest(parts, orderId)
    if (open) return open.request
    const made = await createLink(parts, order, operationId)
    await store(parts, by, made, unchanged(paymentRequest.key(orderId), 0))
    return (await readRequest(parts, orderId))?.request ?? made
  })
  await sendOrder(parts, by, { orderId, operationId, address })
  return request
}

/**
 * Asks Stripe about an order's link, and finishes any payment made with it. The link is closed once it has been used or
 * the order cannot be paid with it any more. If a payment has failed, the customer is sent a new link.
 *
 * The link's key is removed last. Until then it keeps the reservation from expiring, and tells any till to carry on.
 * @throws Refusal `STRIPE_FAILED`, `EDITED_MEANWHILE`
 */
export const reviewLink = (parts: PaymentParts, orderId: string): Promise<void> =>
  parts.inTurn(orderId, async () => {
    const stored = await readRequest(parts, orderId)
    if (!stored) return
    requireReady(parts, orderId)
    const { request, isUnchanged } = stored
    if (isPayable(parts, await findOrder(parts, orderId), request)) {
      const sessions = await sessionsOf(parts, request)
      if (!sessions.some(({ status }) => status === 'complete')) return
    }
    const intentIds = await close(parts, request)
    for (const intentId of intentIds) await reconcile(parts, intentId)
    const order = await findOrder(parts, orderId)
    if (order && restMinor(order) === 0) await dropLinkMails(parts, orderId)
    if (intentIds.length === 0 || !isPayable(parts, order, request) || order.status === 'paying')
      return void (await parts.connection.txn({ compare: [isUnchanged], success: [remove(isUnchanged.key)] }))
    const next = await createLink(parts, order, newId())
    await store(
      parts,
      automatic(parts),
      next,
      isUnchanged,
      await orderMailFor(parts, order, next.requestId, true),
    )
  })

/** Each visit to a link has its own session. A link that Stripe does not know has none. */
const sessionsOf = async ({ stripe }: PaymentParts, { stripeId }: PaymentRequest) =>
  (await listAll(stripe.call, api =>
    api.checkout.sessions.list({ payment_link: stripeId, limit: 100 }),
  ).catch(unlessMissing)) ?? []

/** Stops further payments. @returns the PaymentIntents of those that were made, oldest first */
async function close(parts: PaymentParts, request: PaymentRequest): Promise<string[]> {
  const { call } = parts.stripe
  await call(api => api.paymentLinks.update(request.stripeId, { active: false })).catch(unlessMissing)
  const intentIds: string[] = []
  for (const listed of (await sessionsOf(parts, request)).reverse()) {
    // Stripe refuses to expire a session that the customer has just completed. If one stays open and is paid
    // later, the payment is found among the events.
    const { status, payment_intent } =
      listed.status === 'open'
        ? ((await call(api => api.checkout.sessions.expire(listed.id)).catch(unlessRejected)) ??
          (await call(api => api.checkout.sessions.retrieve(listed.id))))
        : listed
    if (status === 'complete' && typeof payment_intent === 'string') intentIds.push(payment_intent)
  }
  return intentIds
}

async function createLink(parts: PaymentParts, order: Order, requestId: string): Promise<PaymentRequest> {
  const { orderId, number, language } = order
  const balance = balanceOf(order)
  const reader = await readerOf(parts, { username: order.buyer, language })
  const text = catalogueFor(reader).mailText.letter.stripePage
  // A link cannot be edited, and a performance may be postponed while it is open. The email gives the dates.
  const description = [...new Set(order.lines.map(({ eventName }) => eventName))].join('; ').slice(0, 500)
  const { amount, currency } = toStripeAmount(balance.amountMinor, balance.currency)
  const product = { name: text.order(number), ...(description && { description }) }
  const metadata = { venue: venueMarkOf(parts.replica.state), order: orderId, request: requestId }
  const link = await parts.stripe.call(api =>
    api.paymentLinks.create(
      {
        line_items: [{ quantity: 1, price_data: { currency, unit_amount: amount, product_data: product } }],
        payment_method_types: ['card'],
        // Some accounts use this by default, and it rules out the options around it.
        managed_payments: { enabled: false },
        payment_intent_data: { capture_method: 'manual', description: product.name, metadata },
        restrictions: { completed_sessions: { limit: 1 } },
        inactive_message: text.closed,
        custom_text: { submit: { message: text.beforePaying } },
        after_completion: {
          type: 'hosted_confirmation',
          hosted_confirmation: { custom_message: text.afterPaying },
        },
        metadata,
      },
      { idempotencyKey: `link.${requestId}` },
    ),
  )
  const { terminalId, clock } = parts
  return {
    orderId,
    number,
    ...balance,
    requestId,
    stripeId: link.id,
    url: link.url,
    terminalId,
    at: instantOf(clock),
  }
}

/** If another till has stored a link in the meantime, this one is never sent to anybody. */
async function store(
  { auditLog }: PaymentParts,
  by: Actor,
  request: PaymentRequest,
  compare: ReturnType<typeof unchanged>,
  also: Awaited<ReturnType<typeof orderMailFor>> = [],
): Promise<void> {
  const { number, amountMinor, currency } = request
  const { key } = compare
  await auditLog.administer({
    compare: [compare],
    success: [put(key, paymentRequest.encode(request)), ...also],
    entry: {
      actor: by.username,
      subject: key,
      action: 'payment-link-made',
      detail: { number, amountMinor, currency },
    },
  })
}
