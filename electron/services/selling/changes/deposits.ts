import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { depositedMinor, restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import type { Connection } from '../../../cluster/etcd/model'
import type { Seller } from '../seller'
import { paidOr, waitingOrSold } from './card-payments'
import { giftsSpent } from './gifts'
import type { PlanStep, StepNumbers, StepPlan } from './step-plan'
import { type CollectionTender, paymentsOf } from './tenders'
import { dueBack } from './ways-back'

/**
 * Takes a part payment for a reservation or an invoice. The order stays reserved; a card payment first waits for its
 * device.
 * @throws Refusal `DEPOSIT_TOO_HIGH` unless a balance remains afterwards
 */
export function depositPlan(
  connection: Connection,
  step: { operationId: string; terminalId: string; payments: readonly CollectionTender[] },
): PlanStep {
  const { operationId, terminalId, payments } = step
  return async (order, numbers) => {
    const { currency } = order
    if (amountOf(payments) >= restMinor(order))
      throw new Refusal('DEPOSIT_TOO_HIGH', { restMinor: restMinor(order), currency })
    const money = { status: 'pending' as const, askedAt: terminalId, at: numbers.at }
    const asked = paymentsOf(payments, operationId, money).map(payment => ({ ...payment, isDeposit: true }))
    const after = waitingOrSold(order, [...order.payments, ...asked], { terminalId, numbers })
    return { ...paidOr('payment-begun', after), others: await giftsSpent(connection, payments, currency) }
  }
}

/**
 * Turns an unpaid order's deposits into refunds due. A released order gets them all back; any other order gets back the
 * amount above its total.
 */
export async function withDepositsBack(
  connection: Connection,
  by: Seller,
  order: Order,
  numbers: StepNumbers,
): Promise<Pick<StepPlan, 'order' | 'others'>> {
  const backMinor = depositedMinor(order) - (order.status === 'released' ? 0 : order.totalMinor)
  if (backMinor <= 0) return { order }
  const { refunds, others } = await dueBack(connection, by, order, backMinor, numbers)
  const returned = refunds.map(refund => ({ ...refund, isDeposit: true }))
  return { order: { ...order, refunds: [...order.refunds, ...returned] }, others }
}
