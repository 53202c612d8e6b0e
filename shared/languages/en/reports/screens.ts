import { filters } from '../exports/tables'
import { count, day } from '../format'
import { booksText } from './books'

/** Text for the reports, apart from the strings in shared/reports/reports.ts. */
export const reportsText = {
  keyFigures: 'Key figures',
  none: {
    busyHours: {
      title: 'No sales in this period',
      body: 'Imported sales are not included. Try another period or a wider filter.',
    },
    coming: { title: 'No upcoming performances', body: 'For past performances, open Production sales.' },
    attendance: {
      title: 'No scanned tickets',
      body: 'To scan tickets, open Front of house.',
    },
    doorExceptions: {
      title: 'No door exceptions',
      body: 'Scans from an offline door appear once it reconnects.',
    },
    donors: {
      title: 'No donations in this period',
      body: 'At the counter, Ctrl+D adds a donation to a sale.',
    },
    goods: {
      title: 'No extras sold in this period',
      body: 'Merchandise, gift cards and deposits appear here.',
    },
    dueBack: {
      title: 'No refunds due',
      body: 'Orders for cancelled performances appear here until they are refunded.',
    },
    performance: { title: 'No performance is selected', body: 'Choose a production and one of its dates.' },
    abandoned: {
      title: 'No abandoned baskets',
      body: 'Baskets that were cleared or expired appear here.',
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
    noMatch: 'No matches.',
    typeForMore: 'Type to search for more.',
    currency: 'Currency',
    refused: {
      noDay: () => `Enter a date, such as ${day(26, 12)} or ${day(26, 12, 2026)}.`,
      toCome: (day: string) => `${day} is in the future.`,
      beforeFirst: (day: string) => `${day} is before the first day.`,
      stillShown: (day: string) => `The page still shows ${day}.`,
    },
    asItStands: 'As of now',
    narrowed: {
      ...filters.narrowed,
      seller: (username: string) => `Cashier ${username}`,
      method: (method: string) => `Method: ${booksText.values[method] ?? method}`,
      clear: 'Clear filter',
    },
  },

  onlyFirst: (shown: number, all: number) =>
    `This printout has the first ${count(shown)} of ${count(all)} rows, and the totals of them all. Print it from the Export menu to get every row.`,
  onlyLatest: (n: number) =>
    `Only the latest ${count(n)} orders are listed and exported individually. Choose a shorter period to see the others.`,

  stamp: {
    asOf: 'As of',
    hint: 'Everything on this page shows the same moment, so its totals agree.',
    live: 'Live',
    liveHint: 'Updates automatically while the page is open',
    waiting: 'Calculating…',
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
    failed: 'The file could not be created.',
    makingPdf: 'Creating the PDF…',
    printOrKeep: 'Print, or save as PDF…',
  },

  chart: {
    described: (value: string, described: readonly string[], all: number) =>
      `${value}: ${described.slice(0, 12).join(', ')}${all > Math.min(12, described.length) ? `, and more: ${count(all)} in all` : ''}.`,
    mostOf: (shown: number, all: number) => `First ${shown} of ${count(all)}`,
    before: (value: string) => `Compared with ${value}`,
    of: (whole: string) => `of ${whole}`,
    opens: 'Click for details',
    table: (figure: string) => `Chart data: ${figure}`,
    notYet: 'not yet',
  },

  empty: {
    title: 'No sales in this period',
    body: 'Try another period or a wider filter.',
    inChoice: (nothing: string) => `${nothing} for this filter`,
    wholeHouse: 'Show all productions',
    wider: (period: string) => `Show ${period.toLowerCase()}`,
    nothingNow: { title: 'There is nothing to show yet', body: 'Sales appear here as they happen.' },
  },

  copy: {
    opening: 'Opening the reports',
    making: 'Preparing the reports',
    progress: (done: number) => `Records read so far: ${count(done)}`,
    sellingGoesOn:
      'This takes a few seconds after each start, and longer the first time or after an update. You can keep selling.',
    failed: 'The reports have stopped',
    failedBody: 'Sales are not affected. This till can rebuild its reports from the orders.',
    rebuild: 'Rebuild reports',
    details: 'What went wrong',
  },

  target: { of: (sum: string) => `Target ${sum}` },
}
