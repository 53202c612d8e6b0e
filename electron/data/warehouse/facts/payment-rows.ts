import { isAction } from '#shared/contract/actions'
import { type Order, type OrderStep, type Payment, paymentMethod } from '#shared/orders/order'
import { countsAsRevenue } from '#shared/orders/order-states'
import { payingStep } from '#shared/orders/ticket-flows'
import type { PaymentRow } from '../schema/tables'
import { causeOf, type MomentOf, momentIn, sellerOf, stepOf, tillOf } from './occasions'

/** The money that was taken for an order, deposits included, and the money that went back. */
export function paymentRows(order: Order, momentOf: MomentOf): PaymentRow[] {
  const taken = order.payments.filter(own => own.amountMinor > 0 && isForOrder(order, own))
  const returned = order.refunds.filter(({ status, amountMinor }) => status !== 'due' && amountMinor > 0)
  return [
    ...taken.map(own => takenRow(order, own, momentOf)),
    ...returned.map(own => {
      const step = stepOf(order, (own.dueSince && payingStep(order.steps, own.at)) || own.operationId)
      return rowOf(
        order,
        own,
        own.refundId,
        step,
        causeOf(order, own.operationId),
        -own.amountMinor,
        momentOf,
      )
    }),
  ]
}

/** The card payments that have bought nothing, and their paying back. */
export function strayChargeRows(order: Order, momentOf: MomentOf): PaymentRow[] {
  return order.payments.flatMap(own => {
    if (own.status === 'pending' || own.status === 'declined' || isForOrder(order, own)) return []
    const taken = takenRow(order, own, momentOf)
    if (own.status !== 'refunded') return [taken]
    const step = order.steps?.find(({ action, at }) => isAction(action, 'paid-back') && at >= own.at)
    const back = { method: own.method, at: step?.at ?? own.at, shift: step?.shift }
    return [taken, rowOf(order, back, own.paymentId, step, 'refund', -own.amountMinor, momentOf)]
  })
}

const isForOrder = (order: Order, { status, isDeposit }: Payment) =>
  status === 'captured' && (isDeposit || countsAsRevenue(order))

function takenRow(order: Order, payment: Payment, momentOf: MomentOf): PaymentRow {
  // A step's payments are numbered under its id.
  const step = stepOf(order, payment.paymentId.replace(/\.\d+$/, ''))
  const cause = payment.isDeposit ? 'deposits' : causeOf(order, step?.operationId)
  return rowOf(order, payment, payment.paymentId, step, cause, payment.amountMinor, momentOf)
}

function rowOf(
  order: Order,
  paid: Pick<Payment, 'at' | 'method' | 'receipt' | 'roundingMinor' | 'shift'>,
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
    method: paymentMethod.options.includes(paid.method) ? paid.method : 'other',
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
  }
}
