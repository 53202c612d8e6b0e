import type { PersonExport } from '#shared/customers/records-contract'
import { feesByName } from '#shared/orders/fees'
import type { Order } from '#shared/orders/order'

const only = <From, Field extends keyof From>(from: From, ...fields: Field[]) =>
  Object.fromEntries(fields.map(field => [field, from[field]]))

const amounts = (all: Order['fees']) => all.map(one => only(one, 'name', 'amountMinor'))

/** It names the fields that are shown, so that a field of a later release stays hidden. */
const ownOrder = (order: Order) => ({
  ...only(order, 'number', 'status', 'startedAt', 'settledAt', 'reservedUntil', 'currency', 'totalMinor'),
  ...only(order, 'customerName', 'customerPhone', 'language'),
  invoice: order.invoice && only(order.invoice, 'number', 'issuedAt', 'dueAt', 'buyer'),
  lines: order.lines.map(line =>
    only(line, 'eventName', 'eventStart', 'areaName', 'placeLabel', 'ticketName', 'priceName', 'priceMinor'),
  ),
  goods: order.goods?.map(line => only(line, 'kind', 'name', 'priceMinor')),
  discounts: amounts(order.discounts),
  fees: amounts(feesByName(order.fees)),
  payments: order.payments.map(one => only(one, 'method', 'status', 'amountMinor', 'cardLastFour', 'at')),
  refunds: order.refunds.map(one => only(one, 'method', 'status', 'amountMinor', 'at')),
})

/**
 * A customer's export as they get it without the staff. It has no name of a cashier, no note or reason that the staff
 * wrote, and no code with which anybody could pay.
 */
export const ownData = ({ records, orders, ...rest }: PersonExport) => ({
  ...rest,
  records: records.map(({ notes: _, ...record }) => record),
  orders: orders.map(ownOrder),
})
