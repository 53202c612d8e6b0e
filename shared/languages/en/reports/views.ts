/** A report page's heading, and the line below it. */
export interface ReportPageText {
  title: string
  about: string
  /** The page's name in its view's *Group by* or *Show* field, if it differs from the title. */
  option?: string
  /** Other words that people may search for. */
  words?: string
}

const page = (text: ReportPageText) => text
const ofSales = 'Tickets sold and refunded in this period, including fees and tax.'
const ofRun = 'The production’s whole run so far, including tax but not fees.'
const ofUpcoming = 'Upcoming performances, regardless of when their tickets were sold.'
const ofScanned = 'Performances at which tickets have been scanned.'
const ofCustomers = 'Tickets and spend follow the filter, whereas visits cover all time.'

/** The names of the report views and their pages. */
export const viewsText = {
  groups: {
    revenue: 'Revenue',
    performances: 'Performances',
    audience: 'Audience',
    accounting: 'Accounting',
  },
  names: {
    sales: 'Sales',
    occupancy: 'Occupancy',
    prices: 'Prices',
    customers: 'Customers',
    attendance: 'Attendance',
  },
  groupBy: 'Group by',
  show: 'Show',
  pages: {
    overview: page({
      title: 'Overview',
      about: ofSales,
      words: 'dashboard revenue target budget money received',
    }),
    'by-production': page({
      title: 'Sales by production',
      option: 'Production',
      about: ofSales,
      words: 'shows',
    }),
    'by-event': page({
      title: 'Sales by performance',
      option: 'Performance',
      about: ofSales,
      words: 'events dates',
    }),
    'by-event-type': page({
      title: 'Sales by event type',
      option: 'Event type',
      about: ofSales,
      words: 'revenue event types',
    }),
    'by-ticket-type': page({
      title: 'Sales by ticket type',
      option: 'Ticket type',
      about: ofSales,
      words: 'tickets and prices',
    }),
    'by-day': page({ title: 'Sales by day', option: 'Day', about: ofSales, words: 'days daily' }),
    'by-hour': page({
      title: 'Sales by hour',
      option: 'Hour',
      about: 'Sales and exchanges, excluding refunds and imported sales.',
      words: 'busy hours',
    }),
    'by-channel': page({
      title: 'Sales by channel',
      option: 'Channel',
      about: 'Refunds and exchanges count in the channel where the order was made.',
      words: 'online internet web kiosk counter API',
    }),
    'by-seller': page({
      title: 'Sales by cashier',
      option: 'Cashier',
      about: ofSales,
      words: 'sellers staff',
    }),
    'by-method': page({
      title: 'Sales by payment method',
      option: 'Payment method',
      about:
        'Payments for tickets and extras. A gift card counts as money when it is sold, not when it is spent.',
      words: 'payment methods cash card money received',
    }),
    'by-goods': page({
      title: 'Sales of extras',
      option: 'Merchandise',
      about:
        'Everything other than tickets, including tax. Gift cards and deposits are liabilities, not revenue.',
      words: 'merchandise gift cards deposits',
    }),
    orders: page({
      title: 'Orders',
      about: 'Newest first. The amounts cover only the part of each order that matches the filter.',
    }),
    donors: page({
      title: 'Donations',
      about: 'Includes refunds that customers donated. Refunded donations are negative.',
      words: 'donors',
    }),
    'occupancy-by-production': page({
      title: 'Occupancy by production',
      option: 'Production',
      about: ofUpcoming,
    }),
    occupancy: page({ title: 'Occupancy by performance', option: 'Performance', about: ofUpcoming }),
    stock: page({
      title: 'Availability by area',
      option: 'Area',
      about: ofUpcoming,
      words: 'left to sell stock',
    }),
    production: page({
      title: 'Production sales',
      about: ofRun,
      words: 'how is it selling the run pace potential compare first night',
    }),
    prices: page({
      title: 'Prices by zone',
      option: 'Zone',
      about: `${ofRun} Each seat counts in its current zone.`,
      words: 'zones hall plan seating plan average price yield',
    }),
    'price-types': page({
      title: 'Prices by price type',
      option: 'Price type',
      about: ofRun,
      words: 'price types',
    }),
    weekdays: page({ title: 'Prices by weekday', option: 'Weekday', about: ofRun, words: 'weekdays' }),
    audience: page({ title: 'Best customers', about: ofCustomers, words: 'audience' }),
    'not-back': page({
      title: 'Lapsed customers',
      about: 'Customers who have not visited recently and have no tickets for upcoming performances.',
      words: 'not come back',
    }),
    customers: page({ title: 'Mailing lists', about: ofCustomers, words: 'newsletter consent export' }),
    'first-visits': page({
      title: 'First visits',
      about: 'Customers with a ticket for a performance that has started. Anonymous sales are not included.',
      words: 'new customers',
    }),
    'attendance-by-production': page({
      title: 'Attendance by production',
      option: 'Productions',
      about: ofScanned,
      words: 'no-shows',
    }),
    attendance: page({ title: 'Attendance by performance', option: 'Performances', about: ofScanned }),
    'door-exceptions': page({
      title: 'Door exceptions',
      about:
        'People who were admitted twice or without a valid ticket, by an usher or while a door was offline.',
    }),
    day: page({
      title: 'Daily reconciliation',
      about: 'All shifts of one business day, compared with its orders.',
      words: 'the day daily check takings safe cash-up',
    }),
    corrections: page({
      title: 'Refunds and comps',
      option: 'Summary',
      about:
        'The cost of discounts, comps, refunds and exchanges, followed by the fees and tax included in net sales.',
      words: 'discounts exchanges fees',
    }),
    'due-by-production': page({
      title: 'Refunds due by production',
      about: 'Refunds that have not been paid yet. Open a production to see its orders.',
      words: 'due back',
    }),
    'due-back': page({
      title: 'Refunds due by order',
      about: 'Refunds that have not been paid yet. Open an order to record its refund.',
    }),
    bookings: page({
      title: 'Journal',
      about: 'Debits are positive and credits are negative. Each journal adds up to zero.',
      words: 'accountant booking lines entries books Xero QuickBooks',
    }),
    tax: page({
      title: 'Tax',
      about: 'Tickets, fees and merchandise less refunds, by the day of payment, as shown on the receipts.',
      words: 'tax by rate VAT GST',
    }),
    statement: page({
      title: 'Promoter settlement',
      about: 'All sales so far, less refunds. The venue keeps the fees.',
      words: 'promoter’s statement payout',
    }),
    'by-terminal': page({ title: 'Sales by till', about: ofSales, words: 'tills' }),
    load: page({
      title: 'Transaction times',
      about: 'Sales by hour, with the median time from the first ticket to the receipt.',
      words: 'counter load queue',
    }),
    abandoned: page({
      title: 'Abandoned baskets',
      about: 'Baskets that were never checked out, counted since this till first opened its reports.',
    }),
    seats: page({
      title: 'Seat sales',
      about: 'The seats sold for one performance, by how far in advance they were sold.',
      words: 'seats',
    }),
    settlement: page({
      title: 'Performance takings',
      about: 'All sales so far for one performance.',
      words: 'event takings',
    }),
  },
}
