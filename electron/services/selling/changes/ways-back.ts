import type { Order, Refund } from '#shared/domain/order'
import type { Connection } from '../../../cluster/model'
import type { Seller } from '../seller'
import { creditOf, moneyBack } from './refunds'
import type { Other, StepNumbers } from './step-plan'
import { type RefundMethod, wayBack } from './tenders'

/**
 * Returns money the way it came, to a customer who need not be at a counter. Gift cards are credited at once; other
 * money is due until somebody pays it back.
 */
export async function dueBack(
  connection: Connection,
  by: Seller,
  order: Order,
  dueMinor: number,
  numbers: StepNumbers,
): Promise<{ refunds: Refund[]; others: Other[] }> {
  const { operationId, at } = numbers
  const parts = waysBack(order, dueMinor)
  const refunds = parts.map(
    ({ to, amountMinor }, n): Refund => ({
      refundId: `${operationId}.${n + 1}`,
      operationId,
      amountMinor,
      by: by.username,
      lines: [],
      ...(to.method === 'gift' || amountMinor === 0
        ? moneyBack(to, numbers)
        : { method: to.method, status: 'due' as const, at }),
    }),
  )
  return { refunds, others: await creditOf(connection, order, parts) }
}

/** Splits `dueMinor` over the payments that are not yet refunded. A free ticket gives one part of zero. */
function waysBack(order: Order, dueMinor: number): { to: RefundMethod; amountMinor: number }[] {
  const returned = new Map<string, number>()
  const wayOf = (method: string, reference: string | undefined) =>
    method === 'gift' ? `gift ${reference}` : method
  for (const { method, amountMinor, reference } of order.refunds) {
    const way = wayOf(method, reference as string | undefined)
    returned.set(way, (returned.get(way) ?? 0) + amountMinor)
  }
  let leftMinor = dueMinor
  const parts: { to: RefundMethod; amountMinor: number }[] = []
  const take = (to: RefundMethod, atMostMinor: number) => {
    const amountMinor = Math.min(leftMinor, atMostMinor)
    leftMinor -= amountMinor
    if (amountMinor > 0) parts.push({ to, amountMinor })
  }
  for (const payment of order.payments) {
    const { method, status, amountMinor, reference } = payment
    if (status !== 'captured') continue
    const way = wayOf(method, reference)
    const goneMinor = Math.min(amountMinor, returned.get(way) ?? 0)
    returned.set(way, (returned.get(way) ?? 0) - goneMinor)
    take(wayBack(payment), amountMinor - goneMinor)
  }
  // An earlier refund by another method can leave a remainder that matches no payment.
  take({ method: 'cash' }, leftMinor)
  return parts.length > 0 ? parts : [{ to: { method: 'cash' }, amountMinor: 0 }]
}
