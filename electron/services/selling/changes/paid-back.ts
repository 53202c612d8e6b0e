import { Refusal } from '#shared/contract/refusals'
import { isOtherWay } from '#shared/orders/elsewhere'
import type { Refund } from '#shared/orders/order'
import { goingBy } from '#shared/orders/way-back'
import type { Connection } from '../../../cluster/etcd/model'
import type { Seller } from '../seller'
import { asPaid, creditOf } from './refunds'
import type { PlanStep } from './step-plan'
import type { RefundMethod } from './tenders'

/**
 * Records that due money was paid back: all of it, or `only` the card refunds of that step. The order's own id
 * names what cards were charged for a sale that was not made. Such a charge goes back to its card; refunds go the way
 * `to`, if that is given, or with `onlyBefore` just those for money that the earlier system took.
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
  const isMeant = ({ status, method, operationId }: Refund) =>
    status === 'due' && (!only || (operationId === only && method === 'card'))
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
    const diverted = goingBy(order, due, to?.method, onlyBefore)
    const refunds = order.refunds.map(refund =>
      isMeant(refund) ? asPaid(refund, by, numbers, diverted.includes(refund) ? to : undefined) : refund,
    )
    const amountMinor = [...charged, ...due].reduce((sum, back) => sum + back.amountMinor, 0)
    return {
      order: { ...order, payments, refunds },
      action: 'paid-back',
      detail: { amountMinor, currency: order.currency },
      isOtherWay: isOtherWay(onlyBefore ? diverted : due, to?.method),
      others: await creditOf(
        connection,
        order,
        to ? diverted.map(refund => ({ to, amountMinor: refund.amountMinor })) : [],
      ),
    }
  }
}
