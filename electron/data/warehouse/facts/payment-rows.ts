import { payingStep, payoutEntry } from '#shared/orders/flows'
import { type ImportedChange, importedPayment } from '#shared/orders/imported-changes'
import { builtInMethod, type Order, type OrderStep, type Payment } from '#shared/orders/order'
import { countsAsRevenue } from '#shared/orders/order-states'
import { isOwnMethod } from '#shared/orders/payment-methods'
import { isFailedRefund, isThroughStripe } from '#shared/orders/stripe-refunds'
import type { PaymentRow } from '../schema/tables'
import { causeOf, type MomentOf, momentIn, sellerOf, stepOf, tillOf } from './occasions'

/** The payments taken for an order, including deposits, and the refunds. */
export function paymentRows(order: Order, momentOf: MomentOf): PaymentRow[] {
  const taken = order.payments.filter(payment => payment.amountMinor > 0 && isForOrder(order, payment))
  const returned = order.refunds.filter(({ status, amountMinor }) => status !== 'due' && amountMinor > 0)
  return [
    ...taken.map(payment => takenRow(order, payment, momentOf)),
    ...returned.map(refund => {
      const step = stepOf(order, payingStep(order, refund))
      return rowOf(
        order,
        refund,
        refund.refundId,
        step,
        causeOf(order, refund.operationId),
        -refund.amountMinor,
        momentOf,
      )
    }),
  ]
}

/** The money that each file added to an imported order, or took away from it. */
export const importedPaymentRows = (order: Order, changes: ImportedChange[], momentOf: MomentOf) =>
  changes.flatMap(({ kind, at, paidMinor, depositMinor }) =>
    Object.entries({ [kind]: paidMinor, deposits: depositMinor }).flatMap(([cause, minor]) => {
      const paid = importedPayment(order, at, minor)
      return minor === 0 ? [] : rowOf(order, paid, paid.paymentId, undefined, cause, minor, momentOf)
    }),
  )

/** Card payments that did not result in a sale, and their refunds. */
export function strayChargeRows(order: Order, momentOf: MomentOf): PaymentRow[] {
  return order.payments.flatMap(payment => {
    if (payment.status === 'pending' || payment.status === 'declined' || isForOrder(order, payment)) return []
    const taken = takenRow(order, payment, momentOf)
    if (payment.status !== 'refunded') return [taken]
    const step = stepOf(order, payoutEntry(order, payment.paymentId)?.step)
    const back = {
      method: payment.method,
      stripe: payment.stripe,
      at: step?.at ?? payment.at,
      shift: step?.shift,
    }
    return [taken, rowOf(order, back, payment.paymentId, step, 'refund', -payment.amountMinor, momentOf)]
  })
}

const isForOrder = (order: Order, { status, isDeposit }: Payment) =>
  status === 'captured' && (isDeposit || countsAsRevenue(order))

function takenRow(order: Order, payment: Payment, momentOf: MomentOf): PaymentRow {
  // The ids of a step's payments consist of the step's id and a number.
  const step = stepOf(order, payment.paymentId.replace(/\.\d+$/, ''))
  const cause = payment.isDeposit && !isFailedRefund(payment) ? 'deposits' : causeOf(order, step?.operationId)
  return rowOf(order, payment, payment.paymentId, step, cause, payment.amountMinor, momentOf)
}

function rowOf(
  order: Order,
  paid: Pick<
    Payment,
    'at' | 'method' | 'methodName' | 'receipt' | 'roundingMinor' | 'shift' | 'stripe' | 'isCreditTakenBack'
  >,
  id: string,
  step: OrderStep | undefined,
  cause: string,
  amountMinor: number,
  momentOf: MomentOf,
): PaymentRow {
  const when = momentIn(paid.shift, paid.at, momentOf)
  return {
    order_id: order.orderId,
    currency: order.currency,
    payment_id: id,
    direction: amountMinor < 0 ? 'out' : 'in',
    method: isOwnMethod(paid.method) || builtInMethod.options.includes(paid.method) ? paid.method : 'other',
    happened_at: when.at,
    day: when.day,
    weekday: when.weekday,
    hour: when.hour,
    terminal_id: tillOf(order, step),
    seller: sellerOf(order, step),
    receipt: paid.receipt,
    rounding_minor: Math.sign(amountMinor) * (paid.roundingMinor ?? 0) || 0,
    amount_minor: amountMinor,
    shift: paid.shift?.number,
    cause,
    method_name: paid.methodName,
    provider: isThroughStripe(paid) ? 'stripe' : undefined,
  }
}
