const about = 'The whole run up to now. Amounts include tax, leave out fees, and are net of refunds.'
const aboutPrices = `${about} Averages leave out free tickets.`

/** The part of `booksText` for the reports of a run. */
export const runBooks = {
  reports: {
    runs: { sheet: 'Runs', question: 'When does each production run?', about: 'The latest first.' },
    'run-dates': { sheet: 'Dates', question: 'How is this production selling?', about },
    'run-pace': {
      sheet: 'Running totals',
      question: 'How much had this production sold by each day?',
      about,
    },
    'run-zones': {
      sheet: 'Zones',
      question: 'Which price should change?',
      about: `${aboutPrices} A seat counts in the zone that it has today.`,
    },
    'run-prices': { sheet: 'Price types', question: 'Which price types sell?', about: aboutPrices },
    'run-weekdays': { sheet: 'Weekdays', question: 'Which weekdays fill the house?', about: aboutPrices },
    'run-seats': { sheet: 'Seats of the run', question: 'Which seats sell?', about: aboutPrices },
  },
  headings: {
    runDates: 'Dates',
    potential: 'Potential',
    shareSold: 'Share sold',
    averagePrice: 'Average price',
    freeTickets: 'Free tickets',
    ticketSales: 'Ticket sales',
    pricedIn: 'Currency',
    firstNight: 'First night',
    lastNight: 'Last night',
    dateStatus: 'Status',
    priceZone: 'Zone',
    topPrice: 'Top price',
    priceType: 'Price type',
  },
  meanings: {
    potential:
      'Potential is the most that it could take: every place at today’s top price of its zone. House seats count as places; technical holds, drafts and cancelled dates do not.',
    shareSold: 'Sold, as a share of the places on offer.',
    averagePrice: 'Ticket sales, divided by the tickets that were paid for.',
    freeTickets: 'Comps, and tickets whose price is nothing, such as a carer’s.',
    ticketSales: 'Net sales without the fees.',
    topPrice: 'The highest price for one person that any date lists for this zone.',
  },
  values: {
    'no-zone': 'Without a price',
    'date-cancelled': 'Cancelled',
    'date-closed': 'Sale closed',
    'date-draft': 'Draft',
  },
}
