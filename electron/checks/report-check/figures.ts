import { windowSeller } from '#shared/audience/seller'
import { asListed, tillElsewhere } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import type { ReportName } from '#shared/reports/reports'
import { shopSeller } from '#shared/shop/seller'
import { visitAll } from '../../platform/visit-all'
import type { Calendar } from './calendar'
import {
  addedTaxOf,
  type Booked,
  bookedAs,
  type EntryTime,
  extrasIn,
  paidOutAs,
  rateOf,
  type TicketEntry,
  takenBy,
  takingsOf,
  total,
  wasPaid,
  withdrawnIn,
} from './entries'
import type { ExpectedTables } from './figure-table'
import { depositEntries, goodsEntries, withoutGoods } from './goods'
import type { CheckedOrder } from './orders'
import { receivedEntries } from './received'

type ColumnAmounts = Record<string, number>

interface ExpectedFigures {
  /** Adds amounts to a row. If `dated` is given, they also count towards its business day. */
  add(report: ReportName, row: string, amounts: ColumnAmounts, dated?: EntryTime): void
  /** Adds amounts to every report that groups whole orders. */
  book(order: Order, booked: Booked, amounts: ColumnAmounts): void
  when: Calendar
}

/** The tax included in a gross amount. */
export const includedTax = (grossMinor: number, basisPoints: number): number =>
  Math.floor((2 * grossMinor * basisPoints + 10_000 + basisPoints) / (2 * (10_000 + basisPoints)))

/** The totals on which a receipt rounds its included tax: once per rate for tickets, for itemised fees and for merchandise. */
export function grossByRate(
  order: Order,
  entries: readonly TicketEntry[],
): { rate: number; gross: number }[] {
  const tickets = entries.map(({ line, kept, extras }) => ({
    rate: rateOf(order, line),
    gross: kept - total(extras),
  }))
  const fees = entries
    .flatMap(entry => extrasIn(entry, 'fee'))
    .map(fee => ({ rate: fee.tax?.basisPoints ?? 0, gross: fee.amountMinor }))
  const articles = goodsEntries(order).flatMap(({ rate, pieces, line }) =>
    rate === undefined ? [] : { rate, gross: pieces * (line?.priceMinor ?? 0) },
  )
  return [tickets, fees, articles].flatMap(sold =>
    [...new Set(sold.map(({ rate }) => rate))].map(rate => ({
      rate,
      gross: total(sold.map(sale => (sale.rate === rate ? sale.gross : 0))),
    })),
  )
}

function channelOf({ seller, terminalId }: Order): string {
  if (terminalId === tillElsewhere) return 'imported'
  if (seller === shopSeller) return 'online'
  return seller === windowSeller ? 'kiosk' : seller.startsWith('api:') ? 'api' : 'counter'
}

/** Adds the figures that the sales reports must show for these orders, which share a currency. */
export async function addSales(
  { allTime, days }: ExpectedTables,
  orders: readonly CheckedOrder[],
  when: Calendar,
): Promise<void> {
  const add: ExpectedFigures['add'] = (report, row, amounts, dated) => {
    allTime.add(report, row, amounts)
    if (dated) days.get(when(dated).day)?.add(report, row, amounts)
  }
  const book: ExpectedFigures['book'] = (order, booked, amounts) => {
    add('overview', '', amounts, booked)
    add('by-event-type', '', amounts, booked)
    for (const report of ['by-day', 'by-order'] as const) add(report, when(booked).day, amounts, booked)
    add('by-time', String(when(booked).hour), amounts, booked)
    add('by-seller', booked.seller, amounts, booked)
    add('by-terminal', booked.till, amounts, booked)
    add('by-channel', channelOf(order), amounts, booked)
    add('orders', order.orderId, amounts, booked)
    add('corrections', 'Given back', { amount: amounts.refunds ?? 0 }, booked)
    add('corrections', 'Due back', { amount: amounts.due ?? 0 }, booked)
  }
  const books = { add, book, when }
  const paid = orders
    .filter(({ order }) => wasPaid(order))
    .map(({ order, entries }) => ({ order: withoutGoods(order), entries }))
  await visitAll(paid, ({ order, entries }) => {
    bookTaken(order, books)
    bookGivenBack(order, books)
    for (const entry of entries) bookTicket(order, entry, books)
  })
  await visitAll(orders, ({ order }) => {
    add('overview', '', { reserved: order.status === 'reserved' ? withoutGoods(order).totalMinor : 0 })
    bookMoney(order, books)
    bookReceivable(order, books)
    for (const { row, amounts, at } of receivedEntries(order)) add('received', row, amounts, at)
    const goods = [...(wasPaid(order) ? goodsEntries(order) : []), ...depositEntries(order, wasPaid(order))]
    for (const booked of goods) {
      const { what, pieces, net } = booked
      add('by-goods', what, { pieces, net }, booked)
      add('overview', '', { beside: net }, booked)
      add('by-order', when(booked).day, { beside: net }, booked)
      add('by-seller', booked.seller, { beside: net }, booked)
      add('by-channel', channelOf(order), { beside: net }, booked)
      add('by-terminal', booked.till, { beside: net }, booked)
    }
  })
  await bookTax(paid, books)
}

function bookTicket(order: Order, entry: TicketEntry, { add, book, when }: ExpectedFigures): void {
  const { line, tickets, kept, fee } = entry
  const { eventId, ticketType } = line
  const oldPrice = line.oldPrice === asListed ? undefined : line.oldPrice
  const priceType = [line.priceType, oldPrice, line.season?.packageId]
    .filter(part => part !== undefined)
    .join('.')
  book(order, entry, { tickets, net: kept })
  for (const report of ['by-event', 'with-comps'] as const)
    add(report, eventId, { tickets, net: kept }, entry)
  add('by-ticket-type', `${eventId}:${ticketType}:${priceType}`, { tickets, net: kept }, entry)
  add('by-order', when(entry).day, { fees: fee }, entry)
  add('corrections', 'Fees, in what was kept', { amount: fee }, entry)
  const earned = { tickets, gross: kept, fees: fee, addedTax: addedTaxOf(entry), net: takingsOf(entry) }
  for (const report of ['statement', 'statement-dates', 'settlement'] as const) add(report, eventId, earned)
  for (const report of ['occupancy', 'stock', 'seats'] as const) add(report, eventId, { sold: tickets })
}

/** The venue owes tax per receipt, whereas a promoter bears the tax on each event's tickets. */
async function bookTax(paid: readonly CheckedOrder[], { add }: ExpectedFigures): Promise<void> {
  const taxable = new Map<string, number>()
  // Releases up to 0.4.0 rounded per ticket, and their receipts must stay as printed.
  const isOneRule = paid.every(({ order }) => order.taxes.every(tax => tax.isOfTotal))
  await visitAll(paid, ({ order, entries }) => {
    const included = grossByRate(order, entries).map(({ gross, rate }) => includedTax(gross, rate))
    if (isOneRule)
      add('corrections', 'Tax, in what was kept', {
        amount: total([...included, ...entries.map(addedTaxOf)]),
      })
    for (const entry of entries) {
      const rate = `${entry.line.eventId} ${rateOf(order, entry.line)}`
      taxable.set(rate, (taxable.get(rate) ?? 0) + takingsOf(entry))
    }
  })
  for (const [rate, minor] of taxable) {
    const [eventId = '', basisPoints] = rate.split(' ')
    const tax = includedTax(minor, Number(basisPoints))
    for (const report of ['statement', 'statement-dates', 'settlement'] as const)
      add(report, eventId, { tax, net: -tax })
  }
}

/** Books an order's payments and refunds. For an unpaid order, only deposits are included. */
function bookMoney(order: Order, { add }: ExpectedFigures): void {
  for (const payment of order.payments) {
    const { method, status, amountMinor, roundingMinor = 0, isDeposit } = payment
    if (status !== 'captured' || !(isDeposit || wasPaid(order))) continue
    const [gross, refunds] = [Math.max(0, amountMinor), Math.min(0, amountMinor)]
    add(
      'by-method',
      payment.methodName ?? method,
      { payments: Math.sign(gross), gross, refunds, net: amountMinor },
      payment,
    )
    add('by-method', 'rounding', { gross: roundingMinor, net: roundingMinor }, payment)
  }
  for (const refund of order.refunds) {
    const { method, status, amountMinor, roundingMinor = 0 } = refund
    const due = status === 'due' ? amountMinor : 0
    for (const report of ['due-back', 'due-by-date'] as const) add(report, order.orderId, { due })
    add('due-by-production', '', { due })
    if (status === 'due') continue
    add('by-method', refund.methodName ?? method, { refunds: -amountMinor, net: -amountMinor }, refund)
    add('by-method', 'rounding', { refunds: -roundingMinor, net: -roundingMinor }, refund)
  }
}

/** What the customer has yet to pay, and what an agency has taken. Agencies' rows have no order, so they are added together. */
function bookReceivable(order: Order, { add }: ExpectedFigures): void {
  const { orderId, status, invoice, reservedUntil, totalMinor, payments, refunds } = order
  const isUnpaid = (status === 'reserved' || status === 'paying') && Boolean(invoice ?? reservedUntil)
  add('receivables', orderId, { amount: isUnpaid ? totalMinor : 0 })
  for (const { method, status, isDeposit, amountMinor } of payments) {
    if (status !== 'captured') continue
    if (isUnpaid && isDeposit) add('receivables', orderId, { amount: -amountMinor })
    if (method === 'agency') add('receivables', '', { amount: amountMinor })
  }
  for (const { method, status, isDeposit, amountMinor } of refunds) {
    if (isUnpaid && isDeposit) add('receivables', orderId, { amount: amountMinor })
    if (method === 'agency' && status !== 'due') add('receivables', '', { amount: -amountMinor })
  }
}

/** Computes gross sales, refunds and refunds due from the order's money alone. The reports use the tickets instead. */
function bookTaken(order: Order, books: ExpectedFigures): void {
  const { add, book, when } = books
  const { exchanges = [], settledAt = order.startedAt } = order
  const take = (gross: number, booked: Booked) => {
    book(order, booked, { gross, refunds: 0, due: 0 })
    bookBusyHour(gross, booked, books)
  }
  const sold = bookedAs(order, settledAt)
  take(order.totalMinor - total(exchanges.map(exchange => exchange.differenceMinor)), sold)
  add('overview', '', { orders: Math.sign(order.lines.length) }, sold)
  if ((order.settledBy ?? order.terminalId) !== tillElsewhere)
    add('load', String(when(sold).hour), { orders: 1 }, sold)
  for (const exchange of exchanges) {
    const booked = bookedAs(order, exchange.at, exchange.operationId)
    take(takenBy(order, exchange), booked)
    add('corrections', 'Exchanges', { amount: takenBy(order, exchange) }, booked)
  }
}

function bookBusyHour(gross: number, booked: Booked, { add, when }: ExpectedFigures): void {
  const { weekday, hour } = when(booked)
  if (booked.till !== tillElsewhere) add('by-hour', `${weekday} ${hour}`, { gross }, booked)
}

function bookGivenBack(order: Order, books: ExpectedFigures): void {
  const book: ExpectedFigures['book'] = (of, booked, amounts) => {
    books.book(of, booked, amounts)
    const { gross } = amounts
    if (!gross) return
    bookBusyHour(gross, booked, books)
    books.add('corrections', 'Exchanges', { amount: gross }, booked)
  }
  for (const { amountMinor, owed, ended } of withdrawnIn(order)) {
    book(order, owed, { due: -amountMinor })
    book(order, { ...ended, seller: owed.seller, till: owed.till }, { gross: -amountMinor, due: amountMinor })
  }
  for (const refund of order.refunds) {
    const { status, amountMinor, at, dueSince, operationId } = refund
    // An exchange has already reduced the takings. Add the amount back while its refund is still due.
    const isExchange = order.exchanges?.some(exchange => exchange.operationId === operationId)
    const gross = isExchange ? amountMinor : 0
    if (status) book(order, bookedAs(order, dueSince ?? at, operationId), { gross, due: -amountMinor })
    if (status === 'due' || (isExchange && !status)) continue
    const { seller, till } = bookedAs(order, at, operationId)
    book(
      order,
      { ...paidOutAs(order, refund), seller, till },
      {
        gross: -gross,
        refunds: gross - amountMinor,
        due: status ? amountMinor : 0,
      },
    )
  }
}
