import { saleRanges } from '../events/sale-ranges'
import type { Catalogue } from '../languages'
import { audienceReports } from './audience'
import { bookReports } from './book-reports'
import { runReports } from './run-reports'
import { statement, statementReports } from './statement-reports'
import type { ReportValue } from './value'

/**
 * The reports of the house: the columns of each. The page, the command line and the exports
 * all use these definitions; electron/warehouse/reports has the queries.
 */

/** `money` is in minor units of the page's currency; `share` is a fraction of 1; `day` is `2026-11-20`. */
export type ReportColumnKind = 'text' | 'count' | 'money' | 'share' | 'day' | 'instant' | 'weekday' | 'hour'

type Heading = keyof Catalogue['booksText']['headings']

export interface ReportColumn {
  heading: Heading
  kind: ReportColumnKind
  /** Its explanation, where that is not the usual one of its heading. */
  means?: keyof Catalogue['booksText']['meanings']
  /** Identifies rows for other programs and for links, and is not shown. */
  isId?: boolean
  /** The column's total is meaningful, and is shown below the rows. */
  isSummed?: boolean
  /** A page shows it only while some row has something in it. */
  isRare?: boolean
  /** People see it after this column. In a row it comes last, so that programs find the others where they were. */
  follows?: string
}

const text = (heading: Heading): ReportColumn => ({ heading, kind: 'text' })
const id = (heading: Heading): ReportColumn => ({ heading, kind: 'text', isId: true })
const sum = (heading: Heading, kind: 'count' | 'money'): ReportColumn => ({ heading, kind, isSummed: true })

/** How many places were sold in each range of shared/events/sale-ranges. */
const soldInRange = Object.fromEntries(saleRanges.map(({ key }) => [key, sum(key, 'count')]))

/** The columns that sales reports share, whatever they group by. */
const taken = {
  tickets: sum('tickets', 'count'),
  gross: sum('taken', 'money'),
  refunds: sum('givenBack', 'money'),
  due: { ...sum('dueBack', 'money'), isRare: true },
  net: sum('kept', 'money'),
}

/** What came in for articles, gift cards and deposits: the balance of `by-goods`. */
const beside = { ...sum('besideTickets', 'money'), isRare: true }

const ofDate = {
  eventId: id('eventId'),
  starts: { heading: 'performance', kind: 'instant', follows: 'event' },
} as const

/** Names a row that adds up dates of one production. Its first date tells two productions of one name apart. */
const ofProduction = {
  productionId: id('productionId'),
  production: text('production'),
  first: { heading: 'firstDate', kind: 'day' },
  dates: { heading: 'datesInRow', kind: 'count' },
} as const

const places = {
  capacity: sum('places', 'count'),
  sold: sum('sold', 'count'),
  reserved: sum('reserved', 'count'),
  held: sum('blocked', 'count'),
}

const atDoor = {
  sold: sum('sold', 'count'),
  came: sum('came', 'count'),
  noShows: sum('noShows', 'count'),
  share: { heading: 'attendance', kind: 'share' },
  entries: sum('entries', 'count'),
  exceptions: sum('exceptions', 'count'),
} as const

const givenUp = {
  step: text('howItEnded'),
  baskets: sum('baskets', 'count'),
  tickets: { ...sum('tickets', 'count'), means: 'ticketsOfRow' },
  worth: sum('worth', 'money'),
} as const

const buyer = {
  orderId: id('orderId'),
  number: text('order'),
  buyer: text('buyer'),
  phone: text('telephone'),
}
const toPayBack = {
  due: sum('dueBack', 'money'),
  mischarged: { ...sum('chargedInError', 'money'), isRare: true },
}

export const reports = {
  overview: {
    ...taken,
    orders: sum('orders', 'count'),
    reserved: sum('reservedNotPaid', 'money'),
    beside,
  },
  'by-event-type': { type: text('type'), ...taken },
  'by-event': {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    type: text('type'),
    ...taken,
    sold: { heading: 'houseSold', kind: 'share' },
  },
  'by-production': { ...ofProduction, ...taken, sold: { heading: 'houseSold', kind: 'share' } },
  'tickets-by-production': {
    ...ofProduction,
    priceKey: id('priceId'),
    ticket: text('ticket'),
    price: text('price'),
    ...taken,
  },
  'occupancy-by-production': {
    ...ofProduction,
    ...places,
    left: sum('left', 'count'),
    full: { heading: 'houseSold', kind: 'share' },
  },
  'stock-by-production': { ...ofProduction, area: text('partOfThe'), ...places, left: sum('left', 'count') },
  'attendance-by-production': { ...ofProduction, ...atDoor },
  'abandoned-by-production': { ...ofProduction, ...givenUp },
  'due-by-production': { ...ofProduction, ...toPayBack },
  /** `due-back`, with a row for each performance of an order. */
  'due-by-date': { ...buyer, event: text('event'), ...toPayBack, ...ofDate },
  /** `net` is what reached the drawers and the bank. A gift card brought its money when it was sold, so spending it stands apart. */
  received: {
    method: text('method'),
    payments: sum('payments', 'count'),
    gross: sum('taken', 'money'),
    refunds: sum('givenBack', 'money'),
    net: sum('received', 'money'),
    spent: { ...sum('paidWithoutMoney', 'money'), isRare: true },
  },
  'by-time': { hour: { heading: 'hour', kind: 'hour' }, ...taken },
  /** What the filter offers. */
  performances: {
    productionId: id('productionId'),
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    type: text('type'),
    sold: sum('sold', 'count'),
  },
  /** The figures that organisers get. */
  'with-comps': {
    eventId: id('eventId'),
    tickets: taken.tickets,
    comps: sum('comps', 'count'),
    net: taken.net,
  },
  'by-ticket-type': {
    priceKey: id('priceId'),
    event: text('event'),
    ticket: text('ticket'),
    price: text('price'),
    ...taken,
    ...ofDate,
  },
  'by-seller': { seller: id('username'), name: text('seller'), ...taken, beside },
  'by-terminal': { terminal: text('till'), name: text('name'), ...taken, beside },
  'by-method': {
    method: text('method'),
    payments: sum('payments', 'count'),
    gross: sum('taken', 'money'),
    refunds: sum('givenBack', 'money'),
    net: sum('balance', 'money'),
  },
  /** What people paid for beside tickets. Deposits count below zero when they are used or given back. */
  'by-goods': {
    what: text('what'),
    pieces: sum('pieces', 'count'),
    gross: sum('taken', 'money'),
    refunds: sum('givenBackOrUsed', 'money'),
    net: sum('balance', 'money'),
  },
  /** Money as it changed hands, so with its rounding, and with cards that were charged in error. */
  'by-shift': {
    shift: { heading: 'shift', kind: 'count' },
    terminal: id('till'),
    name: text('name'),
    method: text('method'),
    net: sum('balance', 'money'),
  },
  'card-payments': {
    terminal: id('till'),
    at: { heading: 'when', kind: 'instant' },
    net: sum('amount', 'money'),
  },
  'by-day': { day: { heading: 'day', kind: 'day' }, ...taken },
  /** Every order on each business day on which its money moved. It names nobody. */
  'by-order': {
    day: { heading: 'day', kind: 'day' },
    orderId: id('orderId'),
    number: text('order'),
    ...taken,
    fees: sum('feesInKept', 'money'),
    tax: sum('taxInKept', 'money'),
    beside,
  },
  'by-hour': {
    weekday: { heading: 'weekday', kind: 'weekday' },
    hour: { heading: 'hour', kind: 'hour' },
    tickets: { ...sum('tickets', 'count'), means: 'ticketsOfSales' },
    gross: sum('taken', 'money'),
  },
  load: {
    hour: { heading: 'hour', kind: 'hour' },
    orders: sum('orders', 'count'),
    tickets: sum('tickets', 'count'),
    perMinute: { heading: 'mostInA', kind: 'count' },
    seconds: { heading: 'secondsPerSale', kind: 'count' },
  },
  corrections: {
    what: text('what'),
    tickets: { heading: 'tickets', kind: 'count', means: 'ticketsOfRow' },
    amount: { heading: 'amount', kind: 'money' },
  },
  orders: {
    orderId: id('orderId'),
    number: text('order'),
    at: { heading: 'sold', kind: 'instant', means: 'soldAt' },
    seller: text('seller'),
    till: text('till'),
    ...taken,
  },
  abandoned: { event: text('event'), ...givenUp, ...ofDate },
  occupancy: {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    ...places,
    left: sum('left', 'count'),
    full: { heading: 'houseSold', kind: 'share' },
  },
  stock: {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    area: text('partOfThe'),
    ...places,
    heldFor: text('blockedFor'),
    left: sum('left', 'count'),
  },
  seats: {
    areaId: id('areaId'),
    area: text('partOfThe'),
    capacity: sum('places', 'count'),
    sold: sum('sold', 'count'),
    ...soldInRange,
    reserved: sum('reserved', 'count'),
    held: sum('blocked', 'count'),
    left: sum('left', 'count'),
  },
  /** The data for the map of `seats`, packed: 50,000 rows would be processed one by one on their way to the page. */
  'seats-packed': {
    areaId: id('areaId'),
    standing: text('soldReservedOr'),
    slots: text('places'),
    ranges: text('rangesTheEarliest'),
    instants: text('soldAtIn'),
    amounts: text('paid'),
  },
  ...audienceReports,
  attendance: {
    eventId: id('eventId'),
    event: text('event'),
    starts: { heading: 'performance', kind: 'instant' },
    ...atDoor,
  },
  'door-exceptions': {
    orderId: id('orderId'),
    number: text('order'),
    event: text('event'),
    at: { heading: 'when', kind: 'instant' },
    what: text('what'),
    door: text('door'),
    till: text('till'),
    usher: text('usher'),
    ...ofDate,
  },
  settlement: {
    ticket: text('ticket'),
    price: text('price'),
    tickets: sum('tickets', 'count'),
    listed: sum('atListPrice', 'money'),
    comps: sum('comps', 'count'),
    discounts: sum('discounts', 'money'),
    fees: sum('fees', 'money'),
    gross: sum('kept', 'money'),
    tax: sum('taxInTickets', 'money'),
    net: sum('net', 'money'),
  },
  statement,
  ...statementReports,
  'due-back': { ...buyer, events: text('event'), ...toPayBack },
  ...runReports,
  pace: {
    days: { heading: 'daysToGo', kind: 'count' },
    sold: { heading: 'sold', kind: 'count' },
    full: { heading: 'houseSold', kind: 'share' },
  },
  /** shared/reports/bookings.ts gives these rows the house's accounts and their words. */
  bookings: {
    day: { heading: 'day', kind: 'day' },
    account: text('account'),
    basisPoints: { heading: 'taxRate', kind: 'count' },
    amount: sum('amount', 'money'),
    what: text('what'),
    detail: text('name'),
  },
  ...bookReports,
  owed: { account: text('account'), amount: sum('amount', 'money') },
  safe: { atEnd: sum('atTheEnd', 'money'), now: sum('now', 'money'), difference: sum('difference', 'money') },
} as const satisfies Record<string, Record<string, ReportColumn>>

export type ReportName = keyof typeof reports
export const reportNames = Object.keys(reports) as [ReportName, ...ReportName[]]

export interface TableColumn extends ReportColumn {
  key: string
  /** The index of its value in a row. */
  at: number
}

/** All columns of a report, ids among them. */
export function columnsOf(name: ReportName): TableColumn[] {
  return Object.entries<ReportColumn>(reports[name]).map(([key, column], at) => ({
    ...column,
    key,
    at,
  }))
}

/** The columns that people see, in the order in which they see them. */
export function shownColumnsOf(name: ReportName): TableColumn[] {
  const all = columnsOf(name).filter(({ isId }) => !isId)
  return all.flatMap(column =>
    column.follows ? [] : [column, ...all.filter(({ follows }) => follows === column.key)],
  )
}

/** The last row of an exported table: the sums, with their label. Undefined if there is nothing to add up. */
export function totalRow(
  columns: readonly TableColumn[],
  rows: readonly (readonly unknown[])[],
  label: string,
): (number | string | null)[] | undefined {
  if (rows.length === 0 || !columns.some(({ isSummed }) => isSummed) || columns[0]?.isSummed) return undefined
  return columns.map(({ at, isSummed }, n) =>
    isSummed ? rows.reduce((sum, row) => sum + Number(row[at] ?? 0), 0) : n === 0 ? label : null,
  )
}

/** A text of a report for people: the catalogue's word for an id, or else the name itself. */
export function valueInWords(value: ReportValue, { values, blockedFor }: Catalogue['booksText']): string {
  const text = String(value)
  if (Object.hasOwn(values, text)) return values[text] ?? text
  const blocks = text.split(', ').map(part => /^(\d+) (.+)$/.exec(part) ?? [])
  const isListOfBlocks = blocks.every(([, , kind = '']) => Object.hasOwn(blockedFor, kind))
  return isListOfBlocks
    ? blocks.map(([, places, kind = '']) => `${places} ${blockedFor[kind]}`).join(', ')
    : text
}

/** Undefined if the column's heading needs no explanation. */
export function meaningOfColumn({ heading, means }: ReportColumn, { meanings }: Catalogue['booksText']) {
  const explained: Partial<Record<string, string>> = meanings
  return explained[means ?? heading]
}
