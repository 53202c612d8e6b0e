import { Refusal } from '#shared/contract/refusals'
import type { Order, OwnMethodId, Payment } from '#shared/orders/order'
import { type OwnMethod, withMethodCopied } from '#shared/orders/own-methods'
import { canBeCorrected, owedFor } from '#shared/orders/payment-methods'
import { dueFor, isLateCorrection } from '#shared/orders/way-back'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import type { AgoMs } from '../../settings'
import type { PlanStep } from './step-plan'

/** The payment that was recorded incorrectly, and the time limit for correcting it. */
interface Correction {
  paymentId: string
  agoMs: AgoMs
  correctWithinMs: number
}

/** Corrects a payment's method. Any refund due is corrected too. The amount is unchanged. */
export function correctPaymentPlan(
  step: Correction & {
    method: 'cash' | 'card' | OwnMethodId
    reference?: string | undefined
    voidWithinMs: number
  },
  ownMethods: readonly OwnMethod[],
): PlanStep {
  const { paymentId, method, reference, agoMs, voidWithinMs } = step
  return (order, { operationId }) => {
    const payment = correctable(order, step, canBeCorrected)
    const {
      tenderedMinor: _cash,
      roundingMinor,
      cardLastFour: _card,
      reference: _reference,
      methodName,
      refundTo: _route,
      ...kept
    } = payment
    const before = { operationId, method: payment.method, methodName, roundingMinor, shift: payment.shift }
    const corrected = [...(payment.corrected ?? []), before]
    const after = withMethodCopied(
      { ...kept, method, ...(reference && { reference }), corrected },
      ownMethods,
    )
    const due = dueFor(order, payment)
    const refunds = order.refunds.map(refund =>
      due.includes(refund) ? { ...refund, ...owedFor(after) } : refund,
    )
    return {
      // Another user may have just corrected the payment, in which case its rounding must be kept.
      order: method === payment.method ? order : withPayment({ ...order, refunds }, payment, after),
      action: 'payment-corrected',
      corrects: payment,
      isLate: isLateCorrection(order, payment, method, agoMs(order, payment.at) > voidWithinMs),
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
    const payment = correctable(order, step, paid => paid.method === 'cash')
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

/** @throws Refusal `NOT_FOUND` for a payment that `isMeant` rejects, `TOO_LATE` */
function correctable(
  order: Order,
  { paymentId, agoMs, correctWithinMs }: Correction,
  isMeant: (payment: Payment) => boolean | undefined,
): Payment {
  const payment = order.payments.find(each => each.paymentId === paymentId && each.status === 'captured')
  if (!payment || !isMeant(payment)) throw new Refusal('NOT_FOUND', { what: 'payment', id: paymentId })
  if (agoMs(order, payment.at) > correctWithinMs) throw new Refusal('TOO_LATE', { limitMs: correctWithinMs })
  return payment
}

const withPayment = (order: Order, before: Payment, after: Payment): Order => ({
  ...order,
  payments: order.payments.map(each => (each === before ? after : each)),
})
