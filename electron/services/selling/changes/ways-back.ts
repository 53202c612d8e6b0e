import type { Order, Place, Refund } from '#shared/orders/order'
import { waysOwed } from '#shared/orders/way-back'
import type { Connection } from '../../../cluster/etcd/model'
import type { Seller } from '../seller'
import { creditOf, moneyBack } from './refunds'
import type { Other, StepNumbers } from './step-plan'

/**
 * Refunds money to the original payment methods, so the customer does not need to be at a counter. Gift cards are
 * credited immediately, and the rest is recorded as a refund due.
 * @param lines the tickets being refunded, if the order keeps others
 */
export async function dueBack(
  connection: Connection,
  by: Seller,
  order: Order,
  dueMinor: number,
  numbers: StepNumbers,
  lines: readonly Place[] = [],
): Promise<{ refunds: Refund[]; others: Other[] }> {
  const { operationId, at } = numbers
  const parts = waysOwed(order, dueMinor, { lines })
  const refunds = parts.map(
    ({ to, amountMinor, owed }, n): Refund => ({
      refundId: `${operationId}.${n + 1}`,
      operationId,
      amountMinor,
      by: by.username,
      lines: [],
      ...(to.method === 'gift' || amountMinor === 0
        ? moneyBack(to, numbers)
        : { ...owed, status: 'due' as const, at }),
    }),
  )
  return { refunds, others: await creditOf(connection, order, parts) }
}
