import { Refusal } from '#shared/contract/refusals'
import type { Order, Payment } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import type { Sequences } from '../../../data/keyspace'
import type { PlanStep } from './step-plan'
import { paymentsOf } from './tenders'

/**
 * Adds a pending card payment for an exchange's extra cost. The payment is stored on the order before the card terminal
 * is contacted, so that a crash cannot lose a charge. It stays pending until the exchange or the card terminal's final
 * response resolves it.
 * @throws Refusal `ORDER_IS` while another card payment on the order is pending
 */
export function askCardPlan(step: {
  operationId: string
  amountMinor: number
  withCash?: boolean | undefined
  terminalId: string
}): PlanStep {
  const { operationId, amountMinor, terminalId } = step
  return (order, { at }) => {
    if (openCard(order)) throw new Refusal('ORDER_IS', { number: order.number, status: 'paying' })
    const asked = paymentsOf([{ method: 'card', amountMinor }], operationId, {
      status: 'pending',
      askedAt: terminalId,
      at,
    })
    return {
      order: { ...order, payments: [...order.payments, ...asked] },
      action: 'card-asked',
      isCashNext: step.withCash,
      detail: { amountMinor, currency: order.currency },
    }
  }
}

/** The order's payments, without the pending card payment if `paid` now covers it. */
export function withoutAsked(
  order: Order,
  paid: readonly Pick<Payment, 'method' | 'amountMinor'>[],
): Payment[] {
  const asked = openCard(order)
  const isPaid = paid.some(
    ({ method, amountMinor }) => method === 'card' && amountMinor === asked?.amountMinor,
  )
  return isPaid ? order.payments.filter(payment => payment !== asked) : order.payments
}

/** `sequences` lists the orders that are waiting for this till's card terminal. Adds `order` to that list or removes it. */
export function withAsked(sequences: Sequences, terminalId: string, order: Order): Sequences {
  const { asked = [] } = sequences
  const waits = openCard(order)?.askedAt === terminalId
  if (waits === asked.includes(order.orderId)) return sequences
  const others = asked.filter(orderId => orderId !== order.orderId)
  return { ...sequences, asked: waits ? [...others, order.orderId] : others }
}
