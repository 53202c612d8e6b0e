import { type ChaosKeyspace, type ChaosViolation, isKind } from './world'

/* Compares Stripe's objects with the stored orders, once everything has settled. It shares no code with the tills. */

interface StripeObject {
  id: string
  amount: number
  status: string | null
  metadata: Record<string, string | undefined>
}

export interface SeenAtStripe {
  intents: readonly StripeObject[]
  refunds: readonly (StripeObject & { payment_intent: string })[]
  /** By PaymentIntent. */
  disputed: ReadonlyMap<string, 'open' | 'won' | 'lost'>
}

export interface StripeExcuses {
  /** A restore may have lost orders and steps. A manager must then be shown the money that no order records. */
  wasRestored?: boolean
}

interface Money {
  paymentId?: string
  refundId?: string
  method: string
  status?: string
  amountMinor: number
  stripe?: { intentId: string }
  frozen?: unknown
  reopens?: { refundId: string }
}

interface SettledCard {
  detail?: { lastWord?: { by: string } }
}

const total = (amounts: readonly number[]) => amounts.reduce((sum, amount) => sum + amount, 0)

/** The payments and the paid refunds of all orders. */
function recordedIn(world: ChaosKeyspace) {
  const orders = [...world].flatMap(([key, { value }]) =>
    isKind('order', key) ? (value as { orderId: string; payments?: Money[]; refunds?: Money[] }) : [],
  )
  const payments = orders.flatMap(({ orderId, payments = [] }) => payments.map(one => ({ ...one, orderId })))
  const refunds = orders.flatMap(({ orderId, payments = [], refunds = [] }) =>
    [
      ...refunds.filter(({ method, status }) => method === 'card' && status !== 'due'),
      ...payments.filter(({ status }) => status === 'refunded'),
    ].flatMap(({ stripe, paymentId, refundId = paymentId, amountMinor }) => {
      const hasFailed = refunds.some(({ reopens }) => reopens?.refundId === refundId)
      return stripe && !hasFailed ? { name: `${orderId} ${refundId}`, ...stripe, amountMinor } : []
    }),
  )
  return { payments, refunds }
}

export function checkStripe(stripe: SeenAtStripe, world: ChaosKeyspace, { wasRestored }: StripeExcuses) {
  const violations: ChaosViolation[] = []
  const recorded = recordedIn(world)
  // Nothing may be done with an order while a manager has yet to decide about one of its lost changes.
  const undecided = JSON.stringify(
    [...world].filter(
      ([key, { value }]) => (isKind('lost', key) || isKind('conflict', key)) && !value.settled,
    ),
  )
  // A supervisor may declare an online payment not charged while another till is capturing it.
  const overruled = new Set(
    [...world].flatMap(([key, { value }]) =>
      isKind('audit', key) && (value as SettledCard).detail?.lastWord?.by === 'supervisor'
        ? [value.subject]
        : [],
    ),
  )

  for (const { id, status, amount, metadata } of stripe.intents) {
    const broken = (rule: string, counts: ChaosViolation['counts'], what: unknown = status) =>
      violations.push({ rule, counts, about: `order:${metadata.order} ${id}: ${JSON.stringify(what)}` })
    const isShown = (kind: string) => world.has(`payment-alert:${id}:${kind}`)
    const payments = recorded.payments.filter(one => one.stripe?.intentId === id && one.status !== 'declined')
    const all = stripe.refunds.filter(one => one.payment_intent === id)
    const nameOf = ({ metadata }: StripeObject) => `${metadata.order} ${metadata.refund}`
    const sent = all.filter(one => one.metadata.refund).map(nameOf)
    if (payments.length > 1) broken('stripe-paid-twice', 'duplicated', payments)
    if (new Set(sent).size < sent.length) broken('refund-sent-twice', 'duplicated', sent)
    const own = recorded.refunds.filter(one => one.intentId === id)
    if (
      [metadata.order, ...own.map(({ name }) => name.split(' ')[0])].some(one => undecided.includes(`${one}`))
    )
      continue

    const [payment] = payments
    const made = all.filter(one => one.status !== 'failed')
    const madeMinor = total(made.map(one => one.amount))
    if (status === 'requires_capture') broken('authorisation-open', 'other')
    else if (payment?.status === 'pending') broken('stripe-payment-pending', 'other')
    else if (status !== 'succeeded') {
      if (payment && !isShown('not-received')) broken('payment-not-received', 'lost')
    } else if (!payment) {
      // A reader's payment may still be waiting for a cashier's word, and that word may be wrong.
      const atReader = recorded.payments.find(({ paymentId }) => paymentId === metadata.payment)
      const isExcused =
        (wasRestored || atReader || overruled.has(`order:${metadata.order}`)) &&
        (isShown('no-order') || madeMinor === amount)
      if (!isExcused && atReader?.status !== 'pending') broken('payment-without-order', 'lost')
    } else {
      if (payment.amountMinor !== amount) broken('stripe-amount-differs', 'other', payment)
      const dispute = stripe.disputed.get(id)
      const unrecorded = made.filter(
        one => !own.some(({ name, amountMinor }) => name === nameOf(one) && amountMinor === one.amount),
      )
      if (!wasRestored && unrecorded.some(one => one.metadata.refund))
        broken('refund-unrecorded', 'duplicated', unrecorded)
      const mustFreeze = unrecorded.length > 0 || dispute === 'open' || dispute === 'lost'
      if (mustFreeze !== Boolean(payment.frozen))
        broken('frozen-wrongly', 'other', { payment, dispute, unrecorded })
      // A refund to a frozen payment is not sent. It records money that has gone back in another way.
      const unsent = own.filter(({ name }) => !made.some(one => nameOf(one) === name))
      const otherwiseMinor = total(unrecorded.map(one => one.amount)) + (dispute === 'lost' ? amount : 0)
      if (total(unsent.map(one => one.amountMinor)) > otherwiseMinor)
        broken('refund-not-sent', 'lost', { unsent, all })
    }
  }

  for (const [key, { value }] of world)
    if (
      (isKind('queued-refund', key) || isKind('refund-batch', key)) &&
      !undecided.includes(`${value.orderId}`)
    )
      violations.push({
        rule: 'refund-left-queued',
        counts: 'other',
        about: `${key}: ${JSON.stringify(value)}`,
      })
  return violations
}

/** How much happened at Stripe. */
export const stripeFigures = ({ intents, refunds, disputed }: SeenAtStripe) => ({
  'captured payments': intents.filter(({ status }) => status === 'succeeded').length,
  'cancelled payments': intents.filter(({ status }) => status === 'canceled').length,
  'refunds by tills': refunds.filter(({ metadata }) => metadata.refund).length,
  'refunds in the dashboard': refunds.filter(({ metadata }) => !metadata.refund).length,
  'failed refunds': refunds.filter(({ status }) => status === 'failed').length,
  disputes: disputed.size,
})
