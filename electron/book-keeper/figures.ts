import type { Order } from '#shared/domain/order'
import { type Booked, bookedAs, ticketEntries, total } from './entries'

/** The reports that are worked out again. The first column of each names its rows; the overview has one row without a name. */
export const checkedReports = [
  'overview',
  'by-day',
  'by-seller',
  'by-terminal',
  'by-event',
  'by-ticket-type',
  'by-method',
  'statement',
  'due-back',
] as const
export type CheckedReport = (typeof checkedReports)[number]

/** Figures by report, row and column, with a tab between these. */
export type Figures = Map<string, number>
type Add = (report: CheckedReport, row: string, amounts: Record<string, number>) => void

/** The tax in a sum that includes it. */
export const includedTax = (grossMinor: number, basisPoints: number): number =>
  Math.floor((2 * grossMinor * basisPoints + 10_000 + basisPoints) / (2 * (10_000 + basisPoints)))

/** What the reports must say of these orders, which are of one currency. */
export function figuresOf(orders: readonly Order[], dayOf: (at: string) => string): Figures {
  const figures: Figures = new Map()
  const add: Add = (report, row, amounts) => {
    for (const [column, amount] of Object.entries(amounts)) {
      const name = [report, row, column].join('\t')
      figures.set(name, (figures.get(name) ?? 0) + amount)
    }
  }
  const book = ({ at, seller, till }: Booked, amounts: Record<string, number>) => {
    add('overview', '', amounts)
    add('by-day', dayOf(at), amounts)
    add('by-seller', seller, amounts)
    add('by-terminal', till, amounts)
  }
  const taxable = new Map<string, number>()
  for (const order of orders.filter(wasPaid)) {
    bookMoney(order, add, book)
    for (const { line, tickets, kept, fee, ...booked } of ticketEntries(order)) {
      const { eventId, ticketType, priceType } = line
      book(booked, { tickets, net: kept })
      add('by-event', eventId, { tickets, net: kept })
      add('by-ticket-type', [eventId, ticketType, priceType].join(':'), { tickets, net: kept })
      add('statement', eventId, { tickets, gross: kept, fees: fee, net: kept - fee })
      const rate = `${eventId} ${order.taxes[0]?.basisPoints ?? 0}`
      taxable.set(rate, (taxable.get(rate) ?? 0) + kept - fee)
    }
  }
  for (const [rate, minor] of taxable) {
    const [eventId = '', basisPoints] = rate.split(' ')
    const tax = includedTax(minor, Number(basisPoints))
    add('statement', eventId, { tax, net: -tax })
  }
  return figures
}

const wasPaid = ({ status, payments }: Order) =>
  status === 'sold' ||
  status === 'void' ||
  (status === 'other' && payments.some(own => own.status === 'captured'))

/** Taken, given back and due back come from the payments alone, where the reports have them from the tickets. */
function bookMoney(
  order: Order,
  add: Add,
  book: (booked: Booked, amounts: Record<string, number>) => void,
): void {
  const { exchanges = [] } = order
  for (const { method, status, amountMinor, roundingMinor = 0 } of order.payments) {
    if (status !== 'captured') continue
    add('by-method', method, {
      payments: Math.sign(amountMinor),
      gross: amountMinor,
      refunds: 0,
      net: amountMinor,
    })
    add('by-method', 'rounding', { gross: roundingMinor, net: roundingMinor })
  }
  const gross = order.totalMinor - total(exchanges.map(own => own.differenceMinor))
  book(bookedAs(order, order.settledAt ?? order.startedAt), { gross, refunds: 0, due: 0 })
  for (const { at, operationId, differenceMinor } of exchanges)
    book(bookedAs(order, at, operationId), { gross: differenceMinor })
  add('due-back', order.orderId, {
    due: total(order.refunds.map(own => (own.status === 'due' ? own.amountMinor : 0))),
  })
  for (const { method, status, amountMinor, roundingMinor = 0, at, dueSince, operationId } of order.refunds) {
    if (status === 'due' || dueSince)
      book(bookedAs(order, dueSince ?? at, operationId), { due: -amountMinor })
    if (status === 'due') continue
    add('by-method', method, { refunds: -amountMinor, net: -amountMinor })
    add('by-method', 'rounding', { refunds: -roundingMinor, net: -roundingMinor })
    if (exchanges.some(own => own.operationId === operationId)) continue
    const paying = dueSince
      ? order.steps?.find(step => step.at === at && step.action === 'paid-back')
      : undefined
    book(bookedAs(order, at, paying?.operationId ?? operationId), {
      refunds: -amountMinor,
      due: dueSince ? amountMinor : 0,
    })
  }
}
