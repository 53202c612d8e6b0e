import type { HouseMoment } from '#shared/domain/business-day'
import type { Order } from '#shared/domain/order'
import type { ReportName } from '#shared/domain/reports'
import { type Booked, bookedAs, type TicketEntry, ticketEntries, total } from './entries'
import { addTo, type Figures } from './reported'

type Amounts = Record<string, number>

interface Books {
  /** Adds to a row; with `at`, only if that is on the day that is asked for. */
  add(report: ReportName, row: string, amounts: Amounts, at?: string): void
  /** Adds to every report that groups whole orders. */
  book(order: Order, booked: Booked, amounts: Amounts): void
  when(at: string): HouseMoment
}

export const dayName = ({ day }: HouseMoment): string => new Date(day * 86_400_000).toISOString().slice(0, 10)

/** The tax in a sum that includes it. */
export const includedTax = (grossMinor: number, basisPoints: number): number =>
  Math.floor((2 * grossMinor * basisPoints + 10_000 + basisPoints) / (2 * (10_000 + basisPoints)))

/** The figures that the reports must show for these orders of one currency, for one day or for all days. */
export function figuresOf(
  orders: readonly Order[],
  momentOf: (at: number) => HouseMoment,
  day?: string,
): Figures {
  const figures: Figures = new Map()
  const when = (at: string) => momentOf(Date.parse(at))
  const add: Books['add'] = (report, row, amounts, at) => {
    if (!day || (at && dayName(when(at)) === day)) addTo(figures, report, row, amounts)
  }
  const book: Books['book'] = ({ orderId }, { at, seller, till }, amounts) => {
    add('overview', '', amounts, at)
    add('by-event-type', '', amounts, at)
    add('by-day', dayName(when(at)), amounts, at)
    add('by-seller', seller, amounts, at)
    add('by-terminal', till, amounts, at)
    add('orders', orderId, amounts, at)
    add('corrections', 'Given back', { amount: amounts.refunds ?? 0 }, at)
    add('corrections', 'Due back', { amount: amounts.due ?? 0 }, at)
  }
  const books = { add, book, when }
  const paid = orders.filter(wasPaid).map(order => ({ order, entries: ticketEntries(order) }))
  for (const { order, entries } of paid) {
    bookTaken(order, books)
    bookGivenBack(order, books)
    for (const entry of entries) bookTicket(order, entry, books)
  }
  for (const { status, totalMinor } of orders)
    add('overview', '', { reserved: status === 'reserved' ? totalMinor : 0 })
  bookTax(paid, books)
  return figures
}

const wasPaid = ({ status, payments }: Order) =>
  status === 'sold' ||
  status === 'void' ||
  (status === 'other' && payments.some(own => own.status === 'captured'))

function bookTicket(
  order: Order,
  { line, tickets, kept, fee, ...booked }: TicketEntry,
  { add, book }: Books,
): void {
  const { eventId, ticketType, priceType } = line
  book(order, booked, { tickets, net: kept })
  add('by-event', eventId, { tickets, net: kept }, booked.at)
  add('by-ticket-type', [eventId, ticketType, priceType].join(':'), { tickets, net: kept }, booked.at)
  add('corrections', 'Fees, in what was kept', { amount: fee }, booked.at)
  for (const report of ['statement', 'settlement'] as const)
    add(report, eventId, { tickets, gross: kept, fees: fee, net: kept - fee })
  for (const report of ['occupancy', 'stock', 'seats'] as const) add(report, eventId, { sold: tickets })
}

/** The house owes the tax of each receipt; a promoter bears that of each event's tickets. */
function bookTax(paid: readonly { order: Order; entries: TicketEntry[] }[], { add }: Books): void {
  const taxable = new Map<string, number>()
  // Releases up to 0.4.0 rounded for each ticket, and their receipts stay as they were printed.
  const isOneRule = paid.every(({ order }) => order.taxes.every(tax => tax.isOfTotal))
  for (const { order, entries } of paid) {
    const basisPoints = order.taxes[0]?.basisPoints ?? 0
    const amount = includedTax(total(entries.map(({ kept }) => kept)), basisPoints)
    if (isOneRule) add('corrections', 'Tax, in what was kept', { amount })
    for (const { line, kept, fee } of entries) {
      const rate = `${line.eventId} ${basisPoints}`
      taxable.set(rate, (taxable.get(rate) ?? 0) + kept - fee)
    }
  }
  for (const [rate, minor] of taxable) {
    const [eventId = '', basisPoints] = rate.split(' ')
    const tax = includedTax(minor, Number(basisPoints))
    for (const report of ['statement', 'settlement'] as const) add(report, eventId, { tax, net: -tax })
  }
}

/** Computes taken, given back and due back from the order's money alone. The reports derive them from the tickets. */
function bookTaken(order: Order, { add, book, when }: Books): void {
  const { exchanges = [], settledAt = order.startedAt } = order
  for (const { method, status, amountMinor, roundingMinor = 0, at } of order.payments) {
    if (status !== 'captured') continue
    add(
      'by-method',
      method,
      { payments: Math.sign(amountMinor), gross: amountMinor, refunds: 0, net: amountMinor },
      at,
    )
    add('by-method', 'rounding', { gross: roundingMinor, net: roundingMinor }, at)
  }
  const take = (gross: number, at: string, operationId?: string) => {
    book(order, bookedAs(order, at, operationId), { gross, refunds: 0, due: 0 })
    add('by-hour', `${when(at).weekday} ${when(at).hour}`, { gross }, at)
  }
  take(order.totalMinor - total(exchanges.map(own => own.differenceMinor)), settledAt)
  add('overview', '', { orders: 1 }, settledAt)
  add('load', String(when(settledAt).hour), { orders: 1 }, settledAt)
  for (const { at, operationId, differenceMinor } of exchanges) {
    take(differenceMinor, at, operationId)
    add('corrections', 'Exchanges', { amount: differenceMinor }, at)
  }
}

function bookGivenBack(order: Order, { add, book }: Books): void {
  add('due-back', order.orderId, {
    due: total(order.refunds.map(own => (own.status === 'due' ? own.amountMinor : 0))),
  })
  for (const { method, status, amountMinor, roundingMinor = 0, at, dueSince, operationId } of order.refunds) {
    if (status === 'due' || dueSince)
      book(order, bookedAs(order, dueSince ?? at, operationId), { due: -amountMinor })
    if (status === 'due') continue
    add('by-method', method, { refunds: -amountMinor, net: -amountMinor }, at)
    add('by-method', 'rounding', { refunds: -roundingMinor, net: -roundingMinor }, at)
    if (order.exchanges?.some(own => own.operationId === operationId)) continue
    const paying = dueSince
      ? order.steps?.find(step => step.at === at && step.action === 'paid-back')
      : undefined
    book(order, bookedAs(order, at, paying?.operationId ?? operationId), {
      refunds: -amountMinor,
      due: dueSince ? amountMinor : 0,
    })
  }
}
