import type { PaymentMethod } from './order'
import { methodWords } from './order'
import { saleRanges } from './sale-ranges'

/**
 * The reports of the house: the question that each answers, and its columns. The page, the command line and the exports
 * all use these definitions; electron/warehouse/reports has the queries.
 */

/** `money` is in minor units of the page's currency; `share` is a fraction of 1; `day` is `2026-11-20`. */
export type ReportColumnKind = 'text' | 'count' | 'money' | 'share' | 'day' | 'instant' | 'weekday' | 'hour'

export interface ReportColumn {
  title: string
  kind: ReportColumnKind
  /** Identifies rows for other programs and for links, and is not shown. */
  isId?: boolean
  /** The column's total is meaningful, and is shown below the rows. */
  isSummed?: boolean
  /** A page shows it only while some row has something in it. */
  isRare?: boolean
}

export interface Report {
  question: string
  /** What its amounts are gross or net of, and which day they count on. */
  about: string
  columns: Readonly<Record<string, ReportColumn>>
}

const text = (title: string): ReportColumn => ({ title, kind: 'text' })
const id = (title: string): ReportColumn => ({ title, kind: 'text', isId: true })
const sum = (title: string, kind: 'count' | 'money'): ReportColumn => ({ title, kind, isSummed: true })

/** How many places were sold in each range of shared/domain/sale-ranges. */
const soldInRange = Object.fromEntries(saleRanges.map(({ key, title }) => [key, sum(title, 'count')]))

/** The columns that sales reports share, whatever they group by. */
const taken = {
  tickets: sum('Tickets', 'count'),
  gross: sum('Taken', 'money'),
  refunds: sum('Given back', 'money'),
  due: { ...sum('Due back', 'money'), isRare: true },
  net: sum('Kept', 'money'),
}
const takenAbout =
  'Fees and tax included; a sale counts on the day it was made, a refund on the day it was paid or became due.'

export const reports = {
  overview: {
    question: 'How are we doing?',
    about: takenAbout,
    columns: {
      ...taken,
      orders: sum('Orders', 'count'),
      reserved: sum('Reserved, not paid', 'money'),
    },
  },
  'by-event-type': {
    question: 'Which kinds of events earn most?',
    about: takenAbout,
    columns: { type: text('Type'), ...taken },
  },
  'by-event': {
    question: 'Which events earn most?',
    about: takenAbout,
    columns: {
      eventId: id('Event id'),
      event: text('Event'),
      starts: { title: 'Performance', kind: 'instant' },
      type: text('Type'),
      ...taken,
      sold: { title: 'House sold', kind: 'share' },
    },
  },
  'by-ticket-type': {
    question: 'Which tickets sell?',
    about: takenAbout,
    columns: {
      priceKey: id('Price id'),
      event: text('Event'),
      ticket: text('Ticket'),
      price: text('Price'),
      ...taken,
    },
  },
  'by-seller': {
    question: 'Who sells how much?',
    about: takenAbout,
    columns: { seller: id('Username'), name: text('Seller'), ...taken },
  },
  'by-terminal': {
    question: 'How much does each till take?',
    about: takenAbout,
    columns: { terminal: text('Till'), name: text('Name'), ...taken },
  },
  'by-method': {
    question: 'How do people pay?',
    about:
      'Money taken and given back, on the day it happened. The balance includes cash rounding, and what is still due back.',
    columns: {
      method: text('Method'),
      payments: sum('Payments', 'count'),
      gross: sum('Taken', 'money'),
      refunds: sum('Given back', 'money'),
      net: sum('Balance', 'money'),
    },
  },
  'by-day': {
    question: 'How does one day compare with the next?',
    about: takenAbout,
    columns: { day: { title: 'Day', kind: 'day' }, ...taken },
  },
  'by-hour': {
    question: 'When is the counter busy?',
    about: 'Tickets sold and exchanged, by the hour in the venue’s time zone; refunds are not counted.',
    columns: {
      weekday: { title: 'Weekday', kind: 'weekday' },
      hour: { title: 'Hour', kind: 'hour' },
      tickets: sum('Tickets', 'count'),
      gross: sum('Taken', 'money'),
    },
  },
  load: {
    question: 'How fast does the queue move?',
    about: 'Sales by the hour, and the median time from the first ticket to the receipt.',
    columns: {
      hour: { title: 'Hour', kind: 'hour' },
      orders: sum('Orders', 'count'),
      tickets: sum('Tickets', 'count'),
      perMinute: { title: 'Most in a minute', kind: 'count' },
      seconds: { title: 'Seconds per sale (median)', kind: 'count' },
    },
  },
  corrections: {
    question: 'What was given away, given back, or taken off?',
    about:
      'Discounts, comps, refunds and exchanges, with what they cost the house; then the fees and tax in the rest.',
    columns: {
      what: text('What'),
      tickets: { title: 'Tickets', kind: 'count' },
      amount: { title: 'Amount', kind: 'money' },
    },
  },
  orders: {
    question: 'Which orders were made?',
    about:
      'Latest first. Opened from a figure in another report, the amounts show only what counts towards that figure.',
    columns: {
      orderId: id('Order id'),
      number: text('Order'),
      at: { title: 'Sold', kind: 'instant' },
      seller: text('Seller'),
      till: text('Till'),
      ...taken,
    },
  },
  abandoned: {
    question: 'Who leaves without a ticket?',
    about:
      'Baskets that were never sold, by the step at which they ended. Counted only since this till first opened its reports.',
    columns: {
      event: text('Event'),
      step: text('How it ended'),
      baskets: sum('Baskets', 'count'),
      tickets: sum('Tickets', 'count'),
      worth: sum('Worth', 'money'),
    },
  },
  occupancy: {
    question: 'How full will each house be?',
    about: 'Every event that has not begun, as it stands now, no matter when its tickets were sold.',
    columns: {
      eventId: id('Event id'),
      event: text('Event'),
      starts: { title: 'Performance', kind: 'instant' },
      capacity: sum('Places', 'count'),
      sold: sum('Sold', 'count'),
      reserved: sum('Reserved', 'count'),
      held: sum('Blocked', 'count'),
      left: sum('Left', 'count'),
      full: { title: 'House sold', kind: 'share' },
    },
  },
  stock: {
    question: 'What is left to sell?',
    about: 'Every part of the house, for events that have not begun, as it stands now.',
    columns: {
      eventId: id('Event id'),
      event: text('Event'),
      starts: { title: 'Performance', kind: 'instant' },
      area: text('Part of the house'),
      capacity: sum('Places', 'count'),
      sold: sum('Sold', 'count'),
      reserved: sum('Reserved', 'count'),
      held: sum('Blocked', 'count'),
      heldFor: text('Blocked for'),
      left: sum('Left', 'count'),
    },
  },
  seats: {
    question: 'When did each seat sell?',
    about:
      'Places sold now, by how long before the performance they were sold. A place that was given back and resold counts from its last sale.',
    columns: {
      areaId: id('Area id'),
      area: text('Part of the house'),
      capacity: sum('Places', 'count'),
      sold: sum('Sold', 'count'),
      ...soldInRange,
      reserved: sum('Reserved', 'count'),
      held: sum('Blocked', 'count'),
      left: sum('Left', 'count'),
    },
  },
  /** The data for the map of `seats`, packed: 50,000 rows would be processed one by one on their way to the page. */
  'seats-packed': {
    question: 'When did each place sell, and for how much?',
    about:
      'JSON lists, one of each kind per part of the house; the first place has the first value of each list.',
    columns: {
      areaId: id('Area id'),
      standing: text('Sold, reserved, or why it is blocked'),
      slots: text('Places'),
      ranges: text('Ranges, 0 the earliest'),
      instants: text('Sold at, in seconds since 1970'),
      amounts: text('Paid'),
    },
  },
  settlement: {
    question: 'What is due for this event?',
    about:
      'All its sales up to now. Net is what was kept, without the fees and without the tax in the tickets.',
    columns: {
      ticket: text('Ticket'),
      price: text('Price'),
      tickets: sum('Tickets', 'count'),
      listed: sum('At list price', 'money'),
      comps: sum('Comps', 'count'),
      discounts: sum('Discounts', 'money'),
      fees: sum('Fees', 'money'),
      gross: sum('Kept', 'money'),
      tax: sum('Tax in tickets', 'money'),
      net: sum('Net', 'money'),
    },
  },
  statement: {
    question: 'What does the promoter get?',
    about: 'All sales up to now. Net is what was kept, without the fees and without the tax in the tickets.',
    columns: {
      eventId: id('Event id'),
      event: text('Event'),
      starts: { title: 'Performance', kind: 'instant' },
      presenter: text('Presented by'),
      tickets: sum('Tickets', 'count'),
      gross: sum('Kept', 'money'),
      fees: sum('Fees', 'money'),
      tax: sum('Tax in tickets', 'money'),
      net: sum('Net', 'money'),
    },
  },
  'due-back': {
    question: 'Who still gets money back?',
    about: 'As it stands now. Open an order to record that it was paid back.',
    columns: {
      orderId: id('Order id'),
      number: text('Order'),
      buyer: text('Buyer'),
      phone: text('Telephone'),
      events: text('Cancelled'),
      due: sum('Due back', 'money'),
      mischarged: { ...sum('Charged in error', 'money'), isRare: true },
    },
  },
  pace: {
    question: 'Is it selling as fast as the last one?',
    about: 'How much of the house was sold, by days before the performance.',
    columns: {
      days: { title: 'Days to go', kind: 'count' },
      sold: { title: 'Sold', kind: 'count' },
      full: { title: 'House sold', kind: 'share' },
    },
  },
} as const satisfies Record<string, Report>

export type ReportName = keyof typeof reports
export const reportNames = Object.keys(reports) as [ReportName, ...ReportName[]]

export interface TableColumn extends ReportColumn {
  key: string
  /** The index of its value in a row. */
  at: number
}

/** All columns of a report, ids among them. */
export function columnsOf(name: ReportName): TableColumn[] {
  return Object.entries<ReportColumn>(reports[name].columns).map(([key, column], at) => ({
    ...column,
    key,
    at,
  }))
}

/** The steps of the report of abandoned baskets. */
type AbandonedAt = 'put-back' | 'ran-out' | 'not-paid' | 'not-collected'

/** The display words for the ids in reports; every other text is a name. */
export const reportWords: Record<string, string | undefined> = {
  ...methodWords,
  rounding: 'Cash rounding',
  'put-back': 'Put back by the seller',
  'ran-out': 'Time ran out',
  'not-paid': 'Not paid',
  'not-collected': 'Reserved, not collected',
} satisfies Record<PaymentMethod | 'rounding' | AbandonedAt, string>

/** From Monday, which is 1 in the reports. */
export const weekdays = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const

/** The meaning of each heading, wherever it appears above a figure. */
export const meanings: Record<string, string | undefined> = {
  Sold: 'Places that were paid for or given away, and not given back.',
  Reserved: 'Places that wait for payment: reservations, open invoices and open card payments.',
  Blocked: 'Places that the house keeps from sale.',
  Left: 'Places that are neither sold, reserved nor blocked.',
  Tickets: 'Tickets sold, less those that came back.',
  Payments: 'How often somebody paid this way. Refunds and free orders are not counted.',
  Taken: 'What people paid, with fees and tax. An exchange counts with its difference.',
  'Given back': 'Money that has gone back to people.',
  'Due back':
    'Money of cancelled events that people have yet to get. On the day it is paid, it moves to Given back.',
  Kept: 'Taken, less what was given back and what is due back.',
  Balance: 'Taken, less what was given back.',
  Net: 'Kept, less the fees and the tax in the tickets.',
  'Charged in error': 'Card payments for which nobody got a ticket. They are in no other figure.',
}

/** The last row of an exported table: the sums, labelled Total. Undefined if there is nothing to add up. */
export function totalRow(
  columns: readonly TableColumn[],
  rows: readonly (readonly unknown[])[],
): (number | string | null)[] | undefined {
  if (rows.length === 0 || !columns.some(({ isSummed }) => isSummed) || columns[0]?.isSummed) return undefined
  return columns.map(({ at, isSummed }, n) =>
    isSummed ? rows.reduce((sum, row) => sum + Number(row[at] ?? 0), 0) : n === 0 ? 'Total' : null,
  )
}
