import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { Connection } from '../../../cluster/etcd/model'
import type { Seller } from '../seller'
import { withDepositsBack } from './deposits'
import type { PlanStep } from './step-plan'

/** A reservation can expire or be released by a cashier. An invoiced order cannot. @throws Refusal `INVOICED` */
export function requireNoInvoice({ number, invoice }: Order): void {
  if (invoice) throw new Refusal('INVOICED', { number, invoice: invoice.number })
}

/** Cancels an unpaid invoice. Its places are released, part payments become refunds due, and its number is not reused. */
export function cancelInvoicePlan(connection: Connection, by: Seller, step: { reason: string }): PlanStep {
  const { reason } = step
  return async (order, numbers) => {
    const { invoice } = order
    if (!invoice) throw new Refusal('NOT_FOUND', { what: 'invoice', id: order.number })
    const cancelled = { at: numbers.at, by: by.username, reason }
    const released: Order = { ...order, status: 'released', invoice: { ...invoice, cancelled } }
    return {
      ...(await withDepositsBack(connection, by, released, numbers)),
      action: 'invoice-cancelled',
      detail: { invoice: invoice.number, reason },
    }
  }
}
