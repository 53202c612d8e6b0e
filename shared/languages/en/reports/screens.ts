import { count, counted } from '../format'
import { booksText } from './books'

/** `Fri 18–19`: 1 is Monday. */
const hourText = (weekday: number, hour: number) =>
  `${booksText.weekdays[weekday - 1]} ${hour}–${(hour + 1) % 24}`

/** The reports' strings, apart from those in shared/reports/reports.ts. */
export const reportsText = {
  navigation: 'Reports',
  overview: 'Overview',
  views: 'Views',
  topics: {
    sales: { name: 'Sales', question: 'How are we doing?' },
    production: { name: 'Productions', question: 'How is this production selling?' },
    prices: { name: 'Prices', question: 'Which price should change?' },
    audience: { name: 'Audience', question: 'Who comes?' },
    counter: { name: 'Counter', question: 'How does the counter work?' },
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
    day: 'The day',
    bookings: 'For the accountant',
    orders: 'Orders',
    occupancy: 'Occupancy',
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
  none: {
    attendance: {
      title: 'No ticket has been scanned',
      body: 'Open the door under Tonight.',
    },
    doorExceptions: {
      title: 'Nobody got in twice or without a valid ticket',
      body: 'A door without the network reports when it is back.',
    },
    goods: {
      title: 'Nothing was sold beside tickets',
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
    period: 'Period',
    periods: {
      today: 'Today',
      yesterday: 'Yesterday',
      week: 'This week',
      '28-days': 'Last 28 days',
      month: 'This month',
      'last-month': 'Last month',
      year: 'This year',
      everything: 'Everything',
    },
    ownDays: 'Custom dates',
    from: 'First day',
    until: 'Last day',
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
    asItStands: 'As it stands now',
    narrowed: {
      seller: (username: string) => `Seller ${username}`,
      terminal: (id: string) => `Till ${id}`,
      method: (method: string) => `Paid by ${method}`,
      price: 'One price',
      hour: (weekday: number | undefined, hour: number) =>
        weekday === undefined ? `${hour}–${(hour + 1) % 24}` : hourText(weekday, hour),
      clear: 'Show all again',
    },
  },

  onlyLatest: (n: number) =>
    `Only the latest ${count(n)} orders are listed and exported one by one. Choose fewer days to see the others.`,

  stamp: {
    asOf: 'As of',
    revision: (revision: number) => `Revision ${count(revision)}`,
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
    /** In a browser, whose own dialog does both. */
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
  },

  table: {
    rows: (rows: number) => counted(rows, 'row'),
    open: (question: string) => `Open: ${question}`,
  },

  empty: {
    title: 'Nothing was sold in this period',
    body: 'A sale appears here within a second.',
    wider: (period: string) => `Show ${period.toLowerCase()}`,
    nothingNow: 'There is nothing to show yet',
    chooseEvent: 'Which event?',
  },

  seats: {
    legend: 'Sold before the performance',
    unsold: 'Not sold',
    reserved: 'Reserved',
    held: 'Blocked',
    heldFor: (what: string) => `Blocked: ${what}`,
    sold: (when: string, amount: string) => `Sold ${when} for ${amount}`,
    keys: 'Arrow keys move from seat to seat, plus and minus zoom. The table below shows the same in figures.',
    standing: 'No numbered seats',
    soldOf: (sold: number, capacity: number) => `${count(sold)} of ${count(capacity)}`,
  },

  copy: {
    opening: 'Opening the reports',
    making: 'Preparing the reports',
    progress: (done: number, total: number) => `${count(done)} of about ${count(total)} records`,
    sellingGoesOn: 'The first time, and after an update, this takes longer. You can keep selling.',
    failed: 'The reports have stopped',
    failedBody:
      'No sale is affected. This till keeps a copy of all sales for its reports, and can rebuild it from the cluster.',
    rebuild: 'Rebuild the copy',
    details: 'What went wrong',
  },

  statement: {
    title: 'Promoter’s statement',
    between: (house: string, presenters: string) =>
      presenters ? `From ${house} to ${presenters}` : `From ${house}`,
    print: 'Print',
    choose: 'Tick the events',
    chooseHint: 'Name or promoter',
    none: 'No such event has sold a ticket.',
    share: 'Promoter’s share',
    noShare: 'From 0 to 100.',
    costs: 'Costs',
    costsFor: 'What the costs are for',
    noAmount: 'Type an amount such as 250.',
    net: 'Net',
    payOut: 'To pay out',
    owed: 'The promoter owes the house',
    moreCosts: 'Further costs',
    mixed:
      'Some of these events are settled already. Tick only unsettled events, or only those of one settlement.',
    changedSince: (number: number) => `Settlement ${number} is closed. This has changed in its events since:`,
    unchangedSince: (number: number) =>
      `Settlement ${number} is closed. Nothing has changed in its events since.`,
    notBegun: (event: string) => `${event} has not begun yet.`,
    notBegunMore: 'If you settle now, later sales and refunds need a supplement.',
    safeIsShort:
      'By the books, the safe holds less than this. Do you really pay in cash, and not by transfer?',
    byTransfer: 'Paid by transfer, not in cash at the safe',
    isRight: 'These figures are right. Once closed, they cannot be changed.',
    close: 'Close the settlement',
    closeSupplement: 'Close the supplement',
    closed: 'Closed settlements',
    settlement: (number: number) => `Settlement ${number}`,
    supplement: (number: number, supplement: number) => `Settlement ${number}, supplement ${supplement}`,
    closedBy: (name: string, day: string) => `Closed by ${name} on ${day}`,
    paidInCash: (movement: number) => `Paid in cash at the safe, movement ${movement}.`,
    paidByTransfer: 'To be paid by transfer.',
    seal: (hash: string) => `Hash ${hash}`,
    back: 'Back',
    signatures: ['For the house: date, signature', 'For the promoter: date, signature'],
  },
  figures: {
    label: 'Figures',
    gross: 'Taken, including fees and tax',
    refunds: 'Given back',
    net: 'Kept',
    due: (sum: string) => `${sum} more is due back`,
    wasDue: (sum: string) => `${sum} of it was due before`,
    tickets: 'Tickets',
    orders: 'Orders',
    reserved: 'Reserved, not paid',
    ticketsOnly: 'These figures are for tickets.',
    beside: (sum: string) => `Articles, gift cards and deposits: ${sum}.`,
    inAll: (sum: string) => `All money, before cash rounding: ${sum}.`,
    /** For an unfinished day, only the completed hours are compared. */
    against: (days: string) => `Compared with ${days}`,
    until: (hour: number) => `Until ${String(hour).padStart(2, '0')}:00:`,
    from: (value: string) => `from ${value}`,
    ofTaken: (share: string) => `${share} of the amount taken`,
    perTicket: (amount: string) => `${amount} per ticket`,
    perOrder: (tickets: string) => `${tickets} tickets each, net`,
    asOfNow: 'as of now',
  },
  cards: {
    types: 'By event type',
    before: 'Before',
    allOf: (day: string) => `All ${day}`,
    days: 'Taken in the last 28 days',
    hours: 'Tickets by hour, 28 days',
  },
}
