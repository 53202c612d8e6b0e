import type { PersonExport } from '#shared/customers/records-contract'
import { feesByName } from '#shared/orders/fees'
import type { Order } from '#shared/orders/order'

const only = <From, Field extends keyof From>(from: From, ...fields: Field[]) =>
  Object.fromEntries(fields.map(field => [field, from[field]]))

const amounts = (all: Order['fees']) => all.map(one => only(one, 'name', 'amountMinor'))

/** Lists the visible fields explicitly, so that fields added by later releases stay hidden. */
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
 * The self-service version of a customer's export. It omits cashier names, staff notes and reasons, and any code that
 * could be used to pay.
 */
export const ownData = ({ records, orders, ...rest }: PersonExport) => ({
  ...rest,
  records: records.map(({ notes: _, ...record }) => record),
  orders: orders.map(ownOrder),
})
