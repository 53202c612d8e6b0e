import { filters } from '../exports/tables'
import { count } from '../format'
import { booksText } from './books'

/** Formats an hour such as `Fri 18–19`. Weekday 1 is Monday. */
const hourText = (weekday: number, hour: number) =>
  `${booksText.weekdays[weekday - 1]} ${hour}–${(hour + 1) % 24}`

/** Text for the reports, apart from the strings in shared/reports/reports.ts. */
export const reportsText = {
  ofMethod:
    'The amounts are the money that came and went by this method. Here, Net sales is that balance: it takes off nothing that is still due back.',
  navigation: 'Reports',
  overview: 'Overview',
  views: 'Views',
  topics: {
    sales: { name: 'Sales', question: 'How are we doing?' },
    production: { name: 'Productions', question: 'How is this production selling?' },
    prices: { name: 'Prices', question: 'Which price should change?' },
    audience: { name: 'Audience', question: 'Who comes?' },
    counter: { name: 'Staff and tills', question: 'How does the counter work?' },
    day: { name: 'The day', question: 'Was the day right?' },
    accountant: { name: 'Accountant', question: 'What does the accountant get?' },
    promoter: { name: 'Promoter', question: 'What does the promoter get?' },
  },

  pages: {
    load: 'Counter load',
    'by-hour': 'Busy hours',
    'by-event': 'By production',
    'by-event-type': 'Event types',
    'by-ticket-type': 'Tickets and prices',
    'by-day': 'Days',
    'by-seller': 'Sellers',
    'by-terminal': 'Tills',
    'by-method': 'Payment methods',
    'by-goods': 'Extras',
    donors: 'Donations',
    day: 'Daily check',
    bookings: 'Booking lines',
    tax: 'Tax by rate',
    orders: 'Orders',
    occupancy: 'Occupancy',
    'first-visits': 'First visits',
    attendance: 'Attendance',
    'door-exceptions': 'Door exceptions',
    stock: 'Left to sell',
    seats: 'Seats',
    pace: 'Pace',
    settlement: 'Event takings',
    statement: 'Promoter’s statement',
    'due-back': 'Due back',
    corrections: 'Refunds and comps',
    abandoned: 'Abandoned baskets',
  },
  /** Alternative names that people may search for. */
  alsoCalled: {
    production: 'how is it selling',
    overview: 'dashboard revenue target budget money received',
    'by-event': 'events shows dates',
    'by-goods': 'merchandise articles gift cards deposits',
    'by-method': 'cash card money received',
    stock: 'stock availability',
    attendance: 'no-shows',
    corrections: 'discounts exchanges fees',
    day: 'takings safe cash-up',
    bookings: 'journal books',
    statement: 'settlement payout',
  } as Record<string, string>,
  none: {
    busyHours: {
      title: 'The house sold nothing itself in this period',
      body: 'Imported sales do not count here. Try another period, or a wider filter.',
    },
    coming: { title: 'No performance is still to come', body: 'Those that have begun are under “The run”.' },
    attendance: {
      title: 'No ticket has been scanned',
      body: 'Open the door under Front of house.',
    },
    doorExceptions: {
      title: 'Nobody got in twice or without a valid ticket',
      body: 'A door without the network reports when it is back.',
    },
    donors: {
      title: 'Nobody has donated in this period',
      body: 'At the counter, Ctrl+D adds a donation to a sale.',
    },
    goods: {
      title: 'No extras were sold',
      body: 'Articles, gift cards and deposits of this period would stand here.',
    },
    dueBack: {
      title: 'Nobody is owed money',
      body: 'Orders of cancelled events stand here until they are paid back.',
    },
    abandoned: {
      title: 'No basket came to nothing',
      body: 'Baskets that were emptied or ran out of time appear here.',
    },
  },
  filter: {
    label: 'Filter',
    type: 'Event type',
    allTypes: 'All types',
    ticket: 'Ticket type',
    allTickets: 'All ticket types',
    production: 'Production',
    allProductions: 'All productions',
    date: 'Date',
    allDates: (dates: number) => `All ${count(dates)} dates`,
    against: 'Compared with',
    clear: (field: string) => `Clear: ${field}`,
    list: (field: string) => `List: ${field}`,
    noMatch: 'Nothing matches.',
    typeForMore: 'Type to find the others.',
    currency: 'Currency',
    rows: { label: 'Rows', productions: 'Productions', dates: 'Dates' },
    refused: {
      noDay: 'The calendar has no such day. Type the day before the month, as in 26 Dec or 26 Dec 2026.',
      toCome: (day: string) => `${day} is still to come.`,
      beforeFirst: (day: string) => `${day} is before the first day.`,
      stillShown: (day: string) => `The page still shows ${day}.`,
    },
    asItStands: filters.asItStands,
    narrowed: { ...filters.narrowed, clear: 'Show all again' },
  },

  houseSoldNow: '“House sold” is as of now. It also counts tickets sold before and after this period.',
  onlyLatest: (n: number) =>
    `Only the latest ${count(n)} orders are listed and exported one by one. Choose fewer days to see the others.`,

  stamp: {
    asOf: 'As of',
    hint: 'Everything on this page shows the same moment, so its totals agree.',
    live: 'Live',
    liveHint: 'Updates automatically while the page is open',
    waiting: 'Adding up…',
    again: 'Refresh',
  },

  out: {
    label: 'Export',
    workbook: 'Table for Excel',
    table: 'Table as CSV',
    parquet: 'Table as Parquet',
    chart: 'Chart as PNG',
    page: 'Page as PDF',
    print: 'Print…',
    /** `printOrKeep` is for browsers, whose print dialog can also save a PDF. */
    failed: 'The file could not be made.',
    makingPdf: 'Making the PDF…',
    printOrKeep: 'Print, or save as PDF…',
  },

  chart: {
    described: (value: string, described: readonly string[], all: number) =>
      `${value}: ${described.slice(0, 12).join(', ')}${all > Math.min(12, described.length) ? `, and more: ${count(all)} in all` : ''}.`,
    hour: hourText,
    busiest: ({ weekday, hour }: { weekday: number; hour: number }, value: string) =>
      `Busiest: ${hourText(weekday, hour)}, ${value} tickets`,
    mostOf: (shown: number, all: number) => `The first ${shown} of ${count(all)}`,
    before: (value: string) => `${value} before`,
    of: (whole: string) => `of ${whole}`,
    notYet: 'not yet',
    toOrders: 'Click the chart to see the orders',
  },

  empty: {
    title: 'Nothing was sold in this period',
    body: 'Try another period, or a wider filter.',
    inChoice: (nothing: string) => `${nothing}, in what you have chosen`,
    wholeHouse: 'Show all productions',
    wider: (period: string) => `Show ${period.toLowerCase()}`,
    nothingNow: { title: 'There is nothing to show yet', body: 'A sale appears here within a second.' },
    chooseProduction: 'Which production?',
    chooseEvent: 'Which date?',
  },

  seats: {
    legend: 'Sold before the performance',
    unsold: 'Not sold',
    reserved: 'Reserved',
    held: 'Held',
    heldFor: (what: string) => `Held: ${what}`,
    sold: (when: string, amount: string) => `Sold ${when} for ${amount}`,
    keys: 'Arrow keys move from seat to seat, plus and minus zoom. The table below shows the same in figures.',
    standing: 'No numbered seats',
    soldOf: (sold: number, capacity: number) => `${count(sold)} of ${count(capacity)}`,
  },

  copy: {
    opening: 'Opening the reports',
    making: 'Preparing the reports',
    progress: (done: number) => `Records read so far: ${count(done)}`,
    sellingGoesOn:
      'After each start this takes some seconds; the first time and after an update, longer. You can keep selling.',
    failed: 'The reports have stopped',
    failedBody: 'No sale is affected. This till can add up all sales again.',
    rebuild: 'Prepare the reports again',
    details: 'What went wrong',
  },

  figures: { label: 'Figures' },
  target: { of: (sum: string) => `Target ${sum}` },
  received: {
    donations: (left: string, all: string) =>
      `The whole house has ${all} of donations in this period. Of that, guests left ${left} of their refunds.`,
    gifts: (spent: string, left: string) =>
      `Spent from all gift cards in this period, less the refunds onto them: ${spent}. Left on them at its end: ${left}.`,
  },
}
