import { Refusal } from '#shared/contract/refusals'
import type { Order, Payment, PaymentMethod } from '#shared/orders/order'
import { dueFor, isDueToCard } from '#shared/orders/way-back'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import type { AgoMs } from '../../settings'
import type { PlanStep } from './step-plan'

/** The payment that was recorded incorrectly, and the time limit for correcting it. */
interface Correction {
  paymentId: string
  agoMs: AgoMs
  correctWithinMs: number
}

/** Corrects a payment from card to cash, or vice versa. Any refund due is corrected too. The amount is unchanged. */
export function correctPaymentPlan(
  step: Correction & { method: Extract<PaymentMethod, 'cash' | 'card'>; voidWithinMs: number },
): PlanStep {
  const { paymentId, method, agoMs, voidWithinMs } = step
  return (order, { operationId }) => {
    const payment = correctable(order, step, ['cash', 'card'])
    const {
      tenderedMinor: _cash,
      roundingMinor,
      cardLastFour: _card,
      reference: _reference,
      ...kept
    } = payment
    const before = { operationId, method: payment.method, roundingMinor, shift: payment.shift }
    const after = { ...kept, method, corrected: [...(payment.corrected ?? []), before] }
    const due = dueFor(order, payment)
    const refunds = order.refunds.map(refund => (due.includes(refund) ? { ...refund, method } : refund))
    return {
      // Another user may have just corrected the payment, in which case its rounding must be kept.
      order: method === payment.method ? order : withPayment({ ...order, refunds }, payment, after),
      action: 'payment-corrected',
      corrects: payment,
      isLate: method === 'card' ? agoMs(order, payment.at) > voidWithinMs : isDueToCard(order, payment),
      detail: { paymentId, from: payment.method, to: method },
    }
  }
}

/**
 * Corrects a mistyped amount of cash received. The amount paid stays the same, and the change is recalculated.
 * @throws Refusal `PAYMENT_WRONG` if the cash is less than the amount paid
 */
export function correctTenderedPlan(
  step: Correction & { tenderedMinor: number; reason?: string | undefined },
): PlanStep {
  const { paymentId, tenderedMinor, reason } = step
  return order => {
    const payment = correctable(order, step, ['cash'])
    const [amountMinor, fromMinor] = [movedMinor(payment), handedMinor(payment)]
    const { currency } = order
    if (tenderedMinor < amountMinor)
      throw new Refusal('PAYMENT_WRONG', { dueMinor: amountMinor, paidMinor: tenderedMinor, currency })
    return {
      order: withPayment(order, payment, {
        ...payment,
        tenderedMinor: tenderedMinor - (payment.roundingMinor ?? 0),
      }),
      action: 'tendered-corrected',
      detail: {
        paymentId,
        fromMinor,
        toMinor: tenderedMinor,
        amountMinor,
        currency,
        ...(reason && { reason }),
      },
    }
  }
}

/** @throws Refusal `NOT_FOUND` for a payment that is not one of `methods`, `TOO_LATE` */
function correctable(
  order: Order,
  { paymentId, agoMs, correctWithinMs }: Correction,
  methods: readonly PaymentMethod[],
): Payment {
  const payment = order.payments.find(each => each.paymentId === paymentId && each.status === 'captured')
  if (!payment || !methods.includes(payment.method))
    throw new Refusal('NOT_FOUND', { what: 'payment', id: paymentId })
  if (agoMs(order, payment.at) > correctWithinMs) throw new Refusal('TOO_LATE', { limitMs: correctWithinMs })
  return payment
}

const withPayment = (order: Order, before: Payment, after: Payment): Order => ({
  ...order,
  payments: order.payments.map(each => (each === before ? after : each)),
})
