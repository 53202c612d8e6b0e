import { invoiceKeptUntil, noName, type Retention } from '#shared/customers/profile'
import { noPostalCode } from '#shared/orders/invoice'
import type { Order } from '#shared/orders/order'
import { dueBackMinor, keptLines, openCard } from '#shared/orders/order-rules'
import { hasValidTickets, stateOf } from '#shared/orders/order-states'
import type { Connection, KeyValue, Op } from '../../cluster/etcd/model'
import { packed, put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import { allOrders, isOfLaterRelease, type OrderRecord, requireEditable, writeOrder } from '../orders'
import { mailAbout, removal } from './personal-keys'
import { asRead } from './records'

/** When an erasure takes place, and which retention rule applies. */
export interface RetentionCheck {
  at: string
  /** The time against which retention periods end, if it may differ from `at` because the date is in doubt. */
  passed?: string
  retention: Retention
}

/** Whether the venue still needs to contact the customer about a payment or refund. */
export const isOpen = (order: Order): boolean =>
  stateOf(order).owes || openCard(order) !== undefined || dueBackMinor(order) > 0

export const futureTickets = (order: Order, at: string): number =>
  hasValidTickets(order)
    ? keptLines(order).filter(line => Date.parse(line.eventStart) > Date.parse(at)).length
    : 0

/** The last day on which an order's invoice address is retained; undefined if there is no invoice or the period has expired. */
export function keptUntil(
  { invoice }: Order,
  { at, passed = at, retention }: RetentionCheck,
): string | undefined {
  const day = invoice && invoiceKeptUntil(invoice.issuedAt, retention)
  return day !== undefined && day >= passed.slice(0, 10) ? day : undefined
}

/** An order stripped of everything that identifies its customer, except an invoice address that must be retained. */
export function nameless(order: Order, moment: RetentionCheck): Order {
  const { customerName: _name, customerPhone: _phone, note: _note, guestOf: _host, invoice, ...rest } = order
  // An import keeps the previous text of any note that it changes, so clear that text too.
  const brought = order.brought && { brought: { ...order.brought, before: order.brought.before && {} } }
  const erased = { ...rest, ...brought, erasedAt: order.erasedAt ?? moment.at }
  if (!invoice) return erased
  const { country } = invoice.buyer
  const nobody = { name: noName, street: noName, postalCode: noPostalCode, city: noName, country }
  return { ...erased, invoice: keptUntil(order, moment) ? invoice : { ...invoice, buyer: nobody } }
}

/**
 * Removes the names from a stored order and deletes its messages, unless the order has changed since it was read.
 * @param buyer the username to assign to the order and its index
 * @returns whether it succeeded
 */
export async function makeNameless(
  connection: Connection,
  { kv, order }: OrderRecord,
  moment: RetentionCheck,
  buyer = order.buyer,
): Promise<boolean> {
  const after = { ...nameless(order, moment), buyer }
  const mail = await mailAbout(connection, order.orderId)
  requireEditable({ kv })
  const success: Op[] = [...writeOrder(order, after), ...mail.flatMap(removal)]
  const { keptInvoice } = keyspace
  if (keptUntil(order, moment) && order.invoice)
    success.push(put(keptInvoice.key(order.invoice.issuedAt, order.orderId), keptInvoice.encode({})))
  return (await connection.txn(packed({ compare: [kv, ...mail].map(asRead), success }))).succeeded
}

/** The orders that have a manually entered name but no customer record. Reads all orders, but parses only those that match. */
export async function* withTypedNames(connection: Connection): AsyncGenerator<OrderRecord> {
  const where = ({ value }: KeyValue) => /"(customerName|customerPhone|note|invoice)":/.test(value)
  for await (const record of allOrders(connection, { where })) {
    const { buyer, erasedAt } = record.order
    if (buyer === undefined && erasedAt === undefined && !isOfLaterRelease(record)) yield record
  }
}

/** Signals to the reporting copies and the backups that they must purge the deleted data. */
export const erasedMark = (at: string): Op =>
  put(keyspace.config.erased.key(), keyspace.config.erased.encode({ at }))
