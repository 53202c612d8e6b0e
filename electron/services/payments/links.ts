import type Stripe from 'stripe'
import { newId } from '#shared/base/ids'
import { Refusal } from '#shared/contract/refusals'
import type { Input } from '#shared/contract/service'
import { restMinor, runsOutAt } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import type { PaymentRequest } from '#shared/payments/payments'
import { minimumChargeMinor } from '#shared/stripe/stripe'
import { put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor } from '../../terminal/audit-log'
import { reservationClockMs } from '../../terminal/trusted-date'
import { addressOfOrder, dropLinkMails, orderMailFor, sendOrder } from '../mail'
import { readOrder } from '../orders'
import { listAll, unlessMissing, unlessRejected } from '../stripe'
import { canBePaid, type Payable } from './online-payment'
import { automatic, findOrder, type PaymentParts, readRequest } from './parts'
import { reconcile, requireReady } from './reconcile'
import { stripePageFor } from './stripe-page'

const { paymentRequest } = keyspace

const balanceOf = (order: Order): Payable => ({ amountMinor: restMinor(order), currency: order.currency })

/** Until when a link for this amount stays open, in epoch milliseconds. It is 0 if the link must be closed now. */
export function payableUntilMs(parts: PaymentParts, order: Order | undefined, amount: Payable): number {
  // A card at the counter may be declined, and the link must still work afterwards.
  if (order?.status === 'paying' && !openCard(order)?.stripe) return Number.POSITIVE_INFINITY
  if (!order || !canBePaid(parts, order, amount)) return 0
  const until = runsOutAt(order)
  return until ? Date.parse(until) : Number.POSITIVE_INFINITY
}

const isPayable = (parts: PaymentParts, order: Order | undefined, amount: Payable): order is Order =>
  payableUntilMs(parts, order, amount) > reservationClockMs(parts)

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
  await reviewLink(parts, orderId, { endsCheckout: true })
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
 * Asks Stripe about an order's link or Checkout Session, and finishes any payment made with it. The link is closed once it has been used or
 * the order cannot be paid with it any more. If a payment has failed, the customer is sent a new link.
 *
 * The link's key is removed last. Until then it keeps the reservation from expiring, and tells any till to carry on.
 * @throws Refusal `STRIPE_FAILED`, `EDITED_MEANWHILE`
 */
export const reviewLink = (
  parts: PaymentParts,
  orderId: string,
  { endsCheckout = false } = {},
): Promise<void> =>
  parts.inTurn(orderId, async () => {
    const stored = await readRequest(parts, orderId)
    if (!stored) return
    requireReady(parts, orderId)
    const { request, isUnchanged } = stored
    const { checkout } = request
    const isWanted = !(checkout && endsCheckout) && isPayable(parts, await findOrder(parts, orderId), request)
    const sessions = isWanted || checkout ? await sessionsOf(parts, request) : []
    const isOver = ({ status }: Stripe.Checkout.Session) =>
      status === 'complete' || (checkout && status === 'expired')
    if (isWanted && !sessions.some(isOver)) return
    const intentIds = await close(parts, checkout ? sessions : await deactivate(parts, request))
    for (const intentId of intentIds) await reconcile(parts, intentId)
    // A Checkout Session is neither emailed nor replaced.
    const order = checkout ? undefined : await findOrder(parts, orderId)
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

/** Newest first. Each visit to a link has its own session. A request that Stripe does not know has none. */
async function sessionsOf({ stripe: { call } }: PaymentParts, { stripeId, checkout }: PaymentRequest) {
  const sessions: Promise<Stripe.Checkout.Session[]> = checkout
    ? call(async api => [await api.checkout.sessions.retrieve(stripeId)])
    : listAll(call, api => api.checkout.sessions.list({ payment_link: stripeId, limit: 100 }))
  return (await sessions.catch(unlessMissing)) ?? []
}

/** @returns the link's sessions, to which no more can be added */
async function deactivate(parts: PaymentParts, request: PaymentRequest) {
  await parts.stripe
    .call(api => api.paymentLinks.update(request.stripeId, { active: false }))
    .catch(unlessMissing)
  return sessionsOf(parts, request)
}

/** Expires the open sessions. @returns the PaymentIntents of the completed ones, oldest first */
async function close(
  { stripe: { call } }: PaymentParts,
  sessions: readonly Stripe.Checkout.Session[],
): Promise<string[]> {
  const intentIds: string[] = []
  for (const listed of sessions.toReversed()) {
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
  const { orderId, number } = order
  const balance = balanceOf(order)
  const { text, page } = await stripePageFor(parts, { ...order, ...balance, requestId })
  const link = await parts.stripe.call(api =>
    api.paymentLinks.create(
      {
        ...page,
        payment_method_types: ['card'],
        restrictions: { completed_sessions: { limit: 1 } },
        inactive_message: text.closed,
        after_completion: {
          type: 'hosted_confirmation',
          hosted_confirmation: { custom_message: text.afterPaying },
        },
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
