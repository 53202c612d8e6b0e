import { Refusal } from '#shared/contract/refusals'
import type { Refund } from '#shared/orders/order'
import { payoutOf } from '#shared/orders/way-back'
import type { Connection } from '../../../cluster/etcd/model'
import type { Seller } from '../seller'
import { asPaid, creditOf } from './refunds'
import type { PlanStep } from './step-plan'
import type { RefundMethod } from './tenders'

/**
 * Records that refunds due have been paid. If `only` names a step, just that step's card terminal refunds are recorded.
 *
 * If `only` is the order's own id, it selects the card charges for a sale that was never completed, which are always
 * refunded to the card. Other refunds use the method `to`, if given. `onlyBefore` limits `to` to refunds whose
 * original method is unknown.
 */
export function paidBackPlan(
  connection: Connection,
  by: Seller,
  {
    only,
    to,
    onlyBefore,
  }: { only?: string | undefined; to?: RefundMethod | undefined; onlyBefore?: boolean | undefined },
): PlanStep {
  const isMeant = ({ status, method, operationId, stripe }: Refund) =>
    status === 'due' && (!only || (operationId === only && method === 'card' && !stripe))
  return async (order, numbers) => {
    const charged = order.payments.filter(
      ({ status }) => status === 'refund-due' && (only ?? order.orderId) === order.orderId,
    )
    const due = order.refunds.filter(isMeant)
    if (charged.length + due.length === 0)
      throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
    const payments = order.payments.map(payment =>
      charged.includes(payment) ? { ...payment, status: 'refunded' as const } : payment,
    )
    const { diverted, isOtherWay } = payoutOf(order, due, to?.method, onlyBefore)
    const refunds = order.refunds.map(refund =>
      isMeant(refund) ? asPaid(refund, by, numbers, diverted.includes(refund) ? to : undefined) : refund,
    )
    const amountMinor = [...charged, ...due].reduce((sum, back) => sum + back.amountMinor, 0)
    return {
      order: { ...order, payments, refunds },
      action: 'paid-back',
      detail: { amountMinor, currency: order.currency },
      isOtherWay,
      others: await creditOf(
        connection,
        order,
        to ? diverted.map(refund => ({ to, amountMinor: refund.amountMinor })) : [],
      ),
    }
  }
}
