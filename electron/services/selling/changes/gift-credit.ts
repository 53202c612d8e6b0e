import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { owedIn } from '#shared/orders/gift-credit'
import type { Order, Refund } from '#shared/orders/order'
import type { Connection } from '../../../cluster/etcd/model'
import { unspentCredit } from '../../orders'
import type { Seller } from '../seller'
import { giftMoves, giftsSpentBy } from './gifts'
import type { PlanStep, StepNumbers } from './step-plan'
import { paymentsOf } from './tenders'

/** Makes unspent gift card credit from the order's refunds due again, to the methods that originally paid. */
export const returnCreditPlan =
  (connection: Connection, by: Seller, { amountMinor }: { amountMinor: number }): PlanStep =>
  async (order, numbers) => ({
    ...(await withCreditDue(connection, by, order, numbers, { kind: 'returnable', amountMinor })),
    action: 'credit-returned',
    detail: { amountMinor, currency: order.currency },
  })

/**
 * Takes unspent credit off its gift cards and records it as new refunds due. Earlier records stay as they are, so the
 * days on which the cards were credited keep their figures.
 * @throws Refusal `EDITED_MEANWHILE` unless the unspent credit is `amountMinor`, which the customer has been told
 */
export async function withCreditDue(
  connection: Connection,
  by: Seller,
  order: Order,
  { operationId, at, receipt }: StepNumbers,
  { kind, amountMinor }: { kind: Parameters<typeof unspentCredit>[2]; amountMinor: number },
) {
  if (!order.entries) throw new Refusal('HOUSE_NOT_RAISED', {})
  const parts = await unspentCredit(connection, order, kind)
  if (amountOf(parts) !== amountMinor) throw new Refusal('EDITED_MEANWHILE', { what: order.number })
  const taken = parts.map(part => ({
    method: 'gift' as const,
    code: part.refund.reference ?? '',
    amountMinor: part.amountMinor,
  }))
  const payments = paymentsOf(taken, operationId, { status: 'captured', receipt: receipt(), at }).map(
    payment => ({ ...payment, isDeposit: true, isCreditTakenBack: true, takenIn: operationId }),
  )
  const due = parts.map(
    ({ refund, paymentId, ...share }, n): Refund => ({
      refundId: `${operationId}.${n + 1}`,
      operationId,
      ...share,
      lines: [],
      status: 'due',
      isDeposit: true,
      reopens: { refundId: refund.refundId, paymentId, owedIn: owedIn(refund) },
      ...(refund.postponedEventId && { postponedEventId: refund.postponedEventId }),
      at,
      by: by.username,
    }),
  )
  const movements = giftsSpentBy(taken).map(movement => ({ ...movement, isTakenBack: true }))
  return {
    order: { ...order, payments: [...order.payments, ...payments], refunds: [...order.refunds, ...due] },
    others: await giftMoves(connection, movements, order.currency),
  }
}
