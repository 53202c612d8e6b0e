// These strings are part of a file format. See index.ts before changing any.

const runAbout = 'The whole run up to now. Amounts include tax, leave out fees, and are net of refunds.'
const pricesAbout = `${runAbout} Averages leave out free tickets.`
const visitorsAbout =
  'Tickets and spend follow the filter, with fees and after the period’s refunds. Visits are those of all time.'
const takenAbout =
  'Fees and tax included; a sale counts on the day it was made, a refund on the day it was paid or became due.'

/**
 * `about` explains what a report's amounts include and which day they are assigned to. A `sheet` name has at most 27
 * characters.
 */
export const reportTitles = {
  overview: {
    sheet: 'Overview',
    question: 'How are we doing?',
    about: takenAbout,
  },
  'by-event-type': {
    sheet: 'By event type',
    question: 'Which kinds of events earn most?',
    about: takenAbout,
  },
  'by-event': {
    sheet: 'By event',
    question: 'Which dates earn most?',
    about: takenAbout,
  },
  'by-production': { sheet: 'By production', question: 'Which productions earn most?', about: takenAbout },
  'tickets-by-production': {
    sheet: 'Tickets by production',
    question: 'Which tickets sell?',
    about: takenAbout,
  },
  'occupancy-by-production': {
    sheet: 'Occupancy by production',
    question: 'How full will each house be?',
    about: 'The dates that have not begun, as they stand now, no matter when their tickets were sold.',
  },
  'stock-by-production': {
    sheet: 'Stock by production',
    question: 'What is left to sell?',
    about: 'Every part of the house, added up over the dates that have not begun.',
  },
  'attendance-by-production': {
    sheet: 'Attendance by production',
    question: 'Who came, and who did not?',
    about: 'Added up over the dates at which a door has scanned.',
  },
  'abandoned-by-production': {
    sheet: 'Abandoned by production',
    question: 'Who leaves without a ticket?',
    about:
      'Baskets that were never sold, once for each date in them. Counted only since this till first opened its reports.',
  },
  'due-by-production': {
    sheet: 'Due back by production',
    question: 'Who still gets money back?',
    about: 'As it stands now. Open a production to see its orders.',
  },
  'due-by-date': {
    sheet: 'Due back by date',
    question: 'Who still gets money back?',
    about: 'As it stands now. Open an order to record that it was paid back.',
  },
  received: {
    sheet: 'By method',
    question: 'How do people pay?',
    about:
      'Money received is what reached the drawers and the bank. A gift card counts when it is sold, not again when it is spent.',
  },
  'by-time': { sheet: 'By time of day', question: 'How do sales grow over the day?', about: takenAbout },
  performances: {
    sheet: 'Performances',
    question: 'Which dates does each production have?',
    about: 'Every performance, the latest first.',
  },
  'by-order': {
    sheet: 'By order',
    question: 'What did each order bring, day by day?',
    about: takenAbout,
  },
  'with-comps': {
    sheet: 'With comps',
    question: 'How many tickets of each event were comps?',
    about: takenAbout,
  },
  'by-ticket-type': {
    sheet: 'By ticket type',
    question: 'Which tickets sell?',
    about: takenAbout,
  },
  'by-seller': {
    sheet: 'By seller',
    question: 'Who sells how much?',
    about: takenAbout,
  },
  'by-channel': {
    sheet: 'By channel',
    question: 'Where are tickets bought?',
    about: takenAbout,
  },
  'by-terminal': {
    sheet: 'By terminal',
    question: 'How much does each till take?',
    about: takenAbout,
  },
  'by-method': {
    sheet: 'By method',
    question: 'How do people pay?',
    about:
      'Money taken and given back, on the day it happened. The balance includes cash rounding, and what is still due back.',
  },
  'by-day': {
    sheet: 'By day',
    question: 'How does one day compare with the next?',
    about: `Tickets only, without extras. ${takenAbout}`,
  },
  'by-hour': {
    sheet: 'By hour',
    question: 'When is the counter busy?',
    about:
      'Tickets sold and exchanged, by the hour in the venue’s time zone; refunds and imported sales are not counted.',
  },
  load: {
    sheet: 'Load',
    question: 'How fast does the queue move?',
    about: 'Sales by the hour, and the median time from the first ticket to the receipt.',
  },
  corrections: {
    sheet: 'Corrections',
    question: 'What was given away, given back, or taken off?',
    about:
      'Discounts, comps, refunds and exchanges, with what they cost the house; then the fees and tax in the rest. A comp on a free price costs nothing.',
  },
  orders: {
    sheet: 'Orders',
    question: 'Which orders were made?',
    about:
      'Latest first. Opened from a figure in another report, the amounts show only what counts towards that figure.',
  },
  abandoned: {
    sheet: 'Abandoned',
    question: 'Who leaves without a ticket?',
    about:
      'Baskets that were never sold, by the step at which they ended. Counted only since this till first opened its reports.',
  },
  occupancy: {
    sheet: 'Occupancy',
    question: 'How full will each house be?',
    about: 'Every event that has not begun, as it stands now, no matter when its tickets were sold.',
  },
  customers: { sheet: 'Customers', question: 'Whom do we want to reach?', about: visitorsAbout },
  audience: { sheet: 'Audience', question: 'Who are our best customers?', about: visitorsAbout },
  'first-visits': {
    sheet: 'First visits',
    question: 'Who came for the first time?',
    about: 'Customers with a ticket for a performance that has begun. Sales without a customer do not count.',
  },
  attendance: {
    sheet: 'Attendance',
    question: 'Who came, and who did not?',
    about: 'Every performance at which a door has scanned.',
  },
  'door-exceptions': {
    sheet: 'Door exceptions',
    question: 'Who got in twice, or without a valid ticket?',
    about: 'What ushers overruled, and what a door without the network could not know.',
  },
  stock: {
    sheet: 'Stock',
    question: 'What is left to sell?',
    about: 'Every part of the house, for events that have not begun, as it stands now.',
  },
  seats: {
    sheet: 'Seats',
    question: 'When did each seat sell?',
    about:
      'Places sold now, by how long before the performance they were sold. A place that was given back and resold counts from its last sale.',
  },
  'seats-packed': {
    sheet: 'Seats packed',
    question: 'When did each place sell, and for how much?',
    about:
      'JSON lists, one of each kind per part of the house; the first place has the first value of each list.',
  },
  settlement: {
    sheet: 'Event takings',
    question: 'What did this date earn?',
    about: 'All its sales up to now. Net is net sales without the fees and without the tax in the tickets.',
  },
  statement: {
    sheet: 'Statement',
    question: 'What does the promoter get?',
    about: 'All sales up to now. Net is what was kept, without the fees and without the tax in the tickets.',
  },
  'statement-dates': {
    sheet: 'Statement by date',
    question: 'What did each date earn, of how many places?',
    about: 'All sales up to now. Dates without a sale are listed too.',
  },
  'statement-sales': {
    sheet: 'Statement by price',
    question: 'What was sold at each price?',
    about: 'All sales up to now, with tax and without fees. Comps do not count as sold.',
  },
  'statement-holds': {
    sheet: 'Held places',
    question: 'How many places are held, and for whom?',
    about: 'Without technical holds and cancelled dates.',
  },
  'statement-cards': {
    sheet: 'Paid by card',
    question: 'How much of the ticket sales was paid by card?',
    about:
      'With tax and without fees. Card payments less refunds to cards; fees and articles take their part of a split payment.',
  },
  'due-back': {
    sheet: 'Due back',
    question: 'Who still gets money back?',
    about: 'As it stands now. Open an order to record that it was paid back.',
  },
  'by-goods': {
    sheet: 'Extras',
    question: 'Which extras sell?',
    about: 'Tax included. Gift cards and deposits are owed, not earned.',
  },
  donors: {
    sheet: 'Donations',
    question: 'Who has donated?',
    about:
      'With the refunds that guests left to the house. One that went back on a later day counts below zero.',
  },
  'by-shift': {
    sheet: 'By shift',
    question: 'How much money did each shift take?',
    about: 'As it changed hands, by till and method.',
  },
  'cash-without-shift': {
    sheet: 'Cash without a shift',
    question: 'On which days was cash taken without a shift?',
    about: 'Less what was paid out.',
  },
  'card-payments': {
    sheet: 'Card payments',
    question: 'Which card payments and refunds did a day have?',
    about: 'Those of the period’s last day, by till and time.',
  },
  'stripe-by-till': {
    sheet: 'Stripe',
    question: 'How much was paid through Stripe?',
    about: 'Less refunds, by the till that recorded it.',
  },
  journal: {
    sheet: 'Journal',
    question: 'What does the accountant get?',
    about: 'Debits are positive and credits negative. The gross amounts of each journal add up to zero.',
  },
  tax: {
    sheet: 'Tax by rate',
    question: 'How much tax is in the sales?',
    about: 'Tickets, fees and merchandise less refunds, by the day of the sale, as on the receipts.',
  },
  'added-tax': {
    sheet: 'Added tax',
    question: 'How much tax was added to the sales?',
    about: 'Each tax with the sales that it was charged and waived on, less refunds, by the day of the sale.',
  },
  'closed-months': {
    sheet: 'Closed months',
    question: 'Which months are closed?',
    about: 'Each with its last day, the latest first.',
  },
  bookings: {
    sheet: 'Bookings',
    question: 'What does the accountant book?',
    about: 'Debits are positive and credits negative, tax included. Each day adds up to zero.',
  },
  owed: {
    sheet: 'Owed',
    question: 'What does the house owe its customers?',
    about: 'At the end of the last day.',
  },
  receivables: {
    sheet: 'Receivables',
    question: 'Receivables',
    about:
      'Unpaid invoices and reservations as of now, less deposits. An agency’s payments are not recorded here, so its row shows all its sales less its refunds.',
  },
  advance: {
    sheet: 'Advance',
    question: 'Advance sales',
    about: 'Money taken for performances that have not yet begun, net of refunds and excluding booking fees.',
  },
  safe: { sheet: 'Safe', question: 'What is in the safe?', about: 'By its movements and counts.' },
  runs: { sheet: 'Runs', question: 'When does each production run?', about: 'The latest first.' },
  'run-dates': { sheet: 'Dates', question: 'How is this production selling?', about: runAbout },
  'run-pace': {
    sheet: 'Running totals',
    question: 'How much had this production sold by each day?',
    about: runAbout,
  },
  upcoming: {
    sheet: 'Next six weeks',
    question: 'Next six weeks',
    about: 'Performances that have not yet begun, with all their sales so far. Amounts include fees and tax.',
  },
  'run-zones': {
    sheet: 'Zones',
    question: 'Which price should change?',
    about: `${pricesAbout} A seat counts in the zone that it has today.`,
  },
  'run-prices': { sheet: 'Price types', question: 'Which price types sell?', about: pricesAbout },
  'run-weekdays': { sheet: 'Weekdays', question: 'Which weekdays fill the house?', about: pricesAbout },
  'run-seats': { sheet: 'Seats of the run', question: 'Which seats sell?', about: pricesAbout },
  pace: {
    sheet: 'Pace',
    question: 'Is it selling as fast as the last one?',
    about: 'How much of the house was sold, by days before the performance.',
  },
}
