import { Refusal } from '#shared/contract/refusals'
import { restMinor } from '#shared/orders/deposits'
import type { OpenInvoice } from '#shared/orders/invoices'
import type { Order } from '#shared/orders/order'
import type { Connection } from '../../../cluster/model'
import { keyspace } from '../../../keyspace'
import type { Replica } from '../../../replica'
import type { Clock } from '../../../terminal/clock'
import type { Seller } from '../seller'
import { withDepositsBack } from './deposits'
import { requireStatus } from './refunds'
import type { PlanStep } from './step-plan'

/** How many orders are read at the same time to find those on an invoice. */
const readAtOnce = 32

/** A reservation can expire or be released by a cashier. An invoiced order cannot. @throws Refusal `INVOICED` */
export function requireNoInvoice({ number, invoice }: Order): void {
  if (invoice) throw new Refusal('INVOICED', { number, invoice: invoice.number })
}

/** Cancels an unpaid invoice. Its places become free, part payments are due back, and its number is not reused. */
export function cancelInvoicePlan(connection: Connection, by: Seller, step: { reason: string }): PlanStep {
  const { reason } = step
  return async (order, numbers) => {
    requireStatus(order, 'reserved')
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

/** The unpaid invoices, the earliest due first. Reads only the reservations without a known end in the replica. */
export async function openInvoices({
  connection,
  replica,
  clock,
}: {
  connection: Connection
  replica: Replica
  clock: Clock
}): Promise<OpenInvoice[]> {
  const withoutEnd = [...replica.state.reservations].flatMap(([key, known]) => (known ? [] : [key]))
  const invoices: OpenInvoice[] = []
  for (let from = 0; from < withoutEnd.length; from += readAtOnce) {
    const some = withoutEnd.slice(from, from + readAtOnce)
    for (const kv of await Promise.all(some.map(key => connection.get(key)))) {
      const decoded = kv && keyspace.order.decode(kv.value)
      if (decoded?.ok && decoded.value.status === 'reserved' && decoded.value.invoice)
        invoices.push(openInvoice(decoded.value, decoded.value.invoice, clock.now()))
    }
  }
  return invoices.sort((one, other) => Date.parse(one.dueAt) - Date.parse(other.dueAt))
}

function openInvoice(order: Order, invoice: NonNullable<Order['invoice']>, nowMs: number): OpenInvoice {
  const { orderId, number: orderNumber, currency, lines } = order
  const { number, issuedAt, dueAt, buyer } = invoice
  return {
    orderId,
    orderNumber,
    number,
    issuedAt,
    dueAt,
    buyer,
    totalMinor: restMinor(order),
    currency,
    tickets: lines.length,
    overdue: Date.parse(dueAt) < nowMs,
  }
}
