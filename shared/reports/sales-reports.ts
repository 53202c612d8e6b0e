import { id, ofDate, ofProduction, sum, text } from './column'
import { addedTax } from './statement-reports'

/** The columns shared by all sales reports, regardless of their grouping. */
const taken = {
  tickets: sum('tickets', 'count'),
  gross: sum('taken', 'money'),
  refunds: sum('givenBack', 'money'),
  due: { ...sum('dueBack', 'money'), means: 'dueForTickets', isRare: true },
  net: sum('kept', 'money'),
} as const

/** Takings for merchandise, gift cards and deposits. This is the balance of `by-goods`. */
const beside = { ...sum('besideTickets', 'money'), isRare: true }

const givenUp = {
  step: text('howItEnded'),
  baskets: sum('baskets', 'count'),
  tickets: { ...sum('tickets', 'count'), means: 'ticketsOfRow' },
  worth: sum('worth', 'money'),
} as const

/** Ticket sales reports: what was sold, when, and by whom. */
export const salesReports = {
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
  'abandoned-by-production': { ...ofProduction, ...givenUp },
  'by-time': {
    hour: { heading: 'hour', kind: 'hour' },
    ...taken,
    sold: { ...sum('sold', 'count'), means: 'ticketsOfSales' },
  },
  /** The figures that promoters get. */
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
  'by-channel': { channel: id('channelId'), name: text('channel'), ...taken, beside },
  'by-terminal': { terminal: text('till'), name: text('name'), ...taken, beside },
  'by-day': { day: { heading: 'day', kind: 'day' }, ...taken },
  /** One row per order for each business day on which it had a payment or refund. Contains no names. */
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
    gross: taken.gross,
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
    amount: { heading: 'amount', kind: 'money', means: 'valueOfRow' },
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
    adjustments: { ...sum('adjustments', 'money'), isRare: true, follows: 'discounts' },
    priceKey: id('priceId'),
    addedTax,
  },
} as const
