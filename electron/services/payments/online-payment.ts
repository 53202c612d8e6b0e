import type Stripe from 'stripe'
import { newId } from '#shared/base/ids'
import { knownLanguage } from '#shared/base/language'
import { isRefusal, Refusal } from '#shared/contract/refusals'
import { isListed } from '#shared/events/event'
import { restMinor } from '#shared/orders/deposits'
import type { Order, Payment } from '#shared/orders/order'
import { allows } from '#shared/orders/steps'
import type { PaymentRequest } from '#shared/payments/payments'
import { fromStripeAmount } from '#shared/stripe/stripe'
import type { Actor } from '../../terminal/audit-log'
import { orderMailFor } from '../mail'
import { unlessRejected } from '../stripe'
import { notTakenMailFor } from './letter'
import { customerOf, findOrder, idFor, type PaymentParts, readRequest } from './parts'

/** A PaymentIntent with its latest charge. */
export type Intent = Stripe.PaymentIntent & { latest_charge: Stripe.Charge | null }

const expand = ['latest_charge']

export const readIntent = ({ stripe }: PaymentParts, intentId: string) =>
  stripe.call(api => api.paymentIntents.retrieve(intentId, { expand })) as Promise<Intent>

export const paymentFor = (order: Order | undefined, intentId: string): Payment | undefined =>
  order?.payments.findLast(({ stripe }) => stripe?.intentId === intentId)

/** The amount on a card, and the gift card that goes with it. */
export type Payable = Pick<PaymentRequest, 'amountMinor' | 'currency' | 'checkout'>

/** Whether the order can be paid with exactly this amount now. A reservation cannot once its performances are over. */
export function canBePaid(
  { replica, clock }: PaymentParts,
  order: Order,
  { amountMinor, currency, checkout }: Payable,
): boolean {
  if (
    !allows(order, 'sale') ||
    restMinor(order) !== amountMinor + (checkout?.giftMinor ?? 0) ||
    order.currency !== currency
  )
    return false
  if (order.invoice || order.lines.length === 0) return true
  const events = order.lines.map(({ eventId }) => replica.state.inventories.get(eventId)?.event?.value)
  return (
    !events.some(event => event?.status === 'cancelled') &&
    events.some(event => event && isListed(event, clock.now()))
  )
}

/** Securing the seats, capturing and recording take one round each. The others are for races that this till loses. */
const roundsAtMost = 8

/**
 * Finishes a payment that a customer has authorised on Stripe's page. The order is secured first, and only then is the
 * money captured. If the order cannot be secured, the authorisation is cancelled.
 *
 * Each round does one thing, decided by the PaymentIntent and the order as they are then. Any till can therefore take
 * over at any point, and several can run at once.
 * @returns the PaymentIntent and its order afterwards
 */
export async function finishOnlinePayment(parts: PaymentParts, given: Intent, known: Order | undefined) {
  let [intent, order] = [given, known]
  const { request } = (order && (await readRequest(parts, order.orderId))) ?? {}
  const checkout = request?.requestId === intent.metadata.request ? request?.checkout : undefined
  const payable = { ...fromStripeAmount(intent), checkout }
  let isGiftUsable = true
  for (let round = 0; round < roundsAtMost; round++) {
    const payment = paymentFor(order, intent.id)
    const isAuthorised = intent.status === 'requires_capture'
    const hasMoney = isAuthorised || intent.status === 'succeeded'
    if (
      order &&
      !payment &&
      hasMoney &&
      isGiftUsable &&
      isUnspent(intent) &&
      canBePaid(parts, order, payable)
    )
      order = await orReread(parts, order, secure(parts, order, intent, payable)).catch((error: unknown) => {
        if (!isRefusal(error, 'GIFT_TOO_LOW')) throw error
        isGiftUsable = false
        return order
      })
    else if (isAuthorised) {
      intent = await (payment && payment.status !== 'declined' ? capture : cancel)(parts, intent)
      // Another till may have secured the order and captured the money in the meantime.
      if (!payment) order = await findOrder(parts, order?.orderId)
      if (order?.status === 'reserved' && !isGiftUsable)
        order = await orReread(parts, order, giveUp(parts, order))
    } else if (order && payment?.status === 'pending' && (hasMoney || intent.status === 'canceled'))
      order = await orReread(parts, order, record(parts, order, payment, intent, payable))
    else {
      if (
        order &&
        intent.status === 'canceled' &&
        intent.latest_charge?.paid &&
        payment?.status !== 'captured'
      )
        await parts.connection.txn({
          compare: [],
          success: await notTakenMailFor(parts, order, intent, !isGiftUsable),
        })
      return { intent, order }
    }
  }
  throw new Refusal('EDITED_MEANWHILE', { what: order?.number ?? intent.id })
}

const isUnspent = ({ status, latest_charge: charge }: Intent) =>
  status === 'requires_capture' || !(charge?.amount_refunded || charge?.disputed)

const orReread = (parts: PaymentParts, { orderId }: Order, step: Promise<Order>) =>
  step.catch((error: unknown) => {
    if (!isRefusal(error, 'ORDER_IS') && !isRefusal(error, 'PAYMENT_WRONG')) throw error
    return findOrder(parts, orderId)
  })

/** Records the card as pending. The order can then neither expire nor be paid in another way. */
async function secure(
  parts: PaymentParts,
  order: Order,
  intent: Intent,
  { amountMinor, checkout }: Payable,
): Promise<Order> {
  const cardLastFour = intent.latest_charge?.payment_method_details?.card?.last4
  const card = {
    method: 'card' as const,
    amountMinor,
    reference: intent.id,
    stripe: { intentId: intent.id },
    ...(cardLastFour && { cardLastFour }),
  }
  const gift = checkout?.giftCode
    ? [{ method: 'gift' as const, code: checkout.giftCode, amountMinor: checkout.giftMinor }]
    : []
  const step = { orderId: order.orderId, operationId: idFor(intent.id), payments: [...gift, card] }
  const guest = await guestOf(parts, order, intent)
  return (await parts.steps()).collectOnline(customerOf(order), { ...step, guest })
}

/** The customer has to order again, so the seats are released for them to choose. */
async function giveUp(parts: PaymentParts, order: Order): Promise<Order> {
  const { orderId } = order
  const step = { orderId, operationId: `let-go.${orderId}`, why: 'let-go' } as const
  return (await parts.steps()).releaseReservation(customerOf(order), step)
}

/** Anyone can type anything into the shop's form, so the name and email address stay at Stripe until a card is authorised. */
async function guestOf({ customers }: PaymentParts, order: Order, { metadata: { name, email } }: Intent) {
  if (!name || !email || order.buyer) return undefined
  const customer = { username: newId(), name, email, language: knownLanguage(order.language) }
  return {
    buyer: await customers.forGuest(customerOf(order), customer),
    customerName: name,
    isForGuest: true,
  }
}

/**
 * Stripe captures a PaymentIntent only once, so no idempotency key is needed. A fixed one would repeat a stored error
 * for a day. An authorisation that Stripe refuses to capture is cancelled.
 */
async function capture(parts: PaymentParts, { id }: Intent): Promise<Intent> {
  const captured = await parts.stripe
    .call(api => api.paymentIntents.capture(id, { expand }))
    .catch(unlessRejected)
  const intent = (captured as Intent | undefined) ?? (await readIntent(parts, id))
  return intent.status === 'requires_capture' ? cancel(parts, intent) : intent
}

async function cancel(parts: PaymentParts, { id }: Intent): Promise<Intent> {
  const cancelled = await parts.stripe
    .call(api => api.paymentIntents.cancel(id, { expand }))
    .catch(unlessRejected)
  return (cancelled as Intent | undefined) ?? readIntent(parts, id)
}

/** Records the outcome. The tickets' email is queued in the same transaction as the sale. */
async function record(
  parts: PaymentParts,
  order: Order,
  { paymentId }: Payment,
  intent: Intent,
  { checkout }: Payable,
): Promise<Order> {
  const isPaid = intent.status === 'succeeded'
  const operationId = idFor(intent.id, 'outcome')
  // Consent counts only after a payment, because anyone can type an address into the form.
  if (isPaid && checkout?.wantsNewsletter) await subscribe(parts, order)
  return (await parts.steps()).settleStripePayment(customerOf(order), {
    orderId: order.orderId,
    operationId,
    paymentId,
    by: 'stripe',
    outcome: isPaid ? 'charged' : 'not-charged',
    also: isPaid ? await orderMailFor(parts, order, operationId) : [],
  })
}

/** Records the buyer's consent to the newsletter, unless the buyer has been erased in the meantime. */
export async function subscribe(
  { customers }: Pick<PaymentParts, 'customers'>,
  order: Order,
  by: Actor = customerOf(order),
): Promise<void> {
  const consent = {
    username: order.buyer ?? '',
    purpose: 'newsletter',
    isGiven: true,
    source: 'shop',
  } as const
  await customers.setConsent(by, consent).catch((error: unknown) => {
    if (!isRefusal(error, 'NOT_FOUND')) throw error
  })
}
