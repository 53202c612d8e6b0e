import { methodWords } from './common'
import { count } from './format'

const takenAbout =
  'Fees and tax included; a sale counts on the day it was made, a refund on the day it was paid or became due.'

/** The words of the reports, on screens and in exports. */
export const booksText = {
  /** `about` says what the amounts include and on which day they count. A `sheet` name has at most 27 characters. */
  reports: {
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
      question: 'Which events earn most?',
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
      about: takenAbout,
    },
    'by-hour': {
      sheet: 'By hour',
      question: 'When is the counter busy?',
      about: 'Tickets sold and exchanged, by the hour in the venue’s time zone; refunds are not counted.',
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
        'Discounts, comps, refunds and exchanges, with what they cost the house; then the fees and tax in the rest.',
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
      sheet: 'Settlement',
      question: 'What is due for this event?',
      about:
        'All its sales up to now. Net is what was kept, without the fees and without the tax in the tickets.',
    },
    statement: {
      sheet: 'Statement',
      question: 'What does the promoter get?',
      about:
        'All sales up to now. Net is what was kept, without the fees and without the tax in the tickets.',
    },
    'due-back': {
      sheet: 'Due back',
      question: 'Who still gets money back?',
      about: 'As it stands now. Open an order to record that it was paid back.',
    },
    pace: {
      sheet: 'Pace',
      question: 'Is it selling as fast as the last one?',
      about: 'How much of the house was sold, by days before the performance.',
    },
  },
  headings: {
    tickets: 'Tickets',
    taken: 'Taken',
    givenBack: 'Given back',
    dueBack: 'Due back',
    kept: 'Kept',
    orders: 'Orders',
    reservedNotPaid: 'Reserved, not paid',
    type: 'Type',
    eventId: 'Event id',
    event: 'Event',
    performance: 'Performance',
    houseSold: 'House sold',
    priceId: 'Price id',
    ticket: 'Ticket',
    price: 'Price',
    username: 'Username',
    seller: 'Seller',
    till: 'Till',
    name: 'Name',
    method: 'Method',
    payments: 'Payments',
    balance: 'Balance',
    day: 'Day',
    weekday: 'Weekday',
    hour: 'Hour',
    mostInA: 'Most in a minute',
    secondsPerSale: 'Seconds per sale (median)',
    what: 'What',
    amount: 'Amount',
    orderId: 'Order id',
    order: 'Order',
    sold: 'Sold',
    howItEnded: 'How it ended',
    baskets: 'Baskets',
    worth: 'Worth',
    places: 'Places',
    reserved: 'Reserved',
    blocked: 'Blocked',
    left: 'Left',
    partOfThe: 'Part of the house',
    blockedFor: 'Blocked for',
    areaId: 'Area id',
    soldReservedOr: 'Sold, reserved, or why it is blocked',
    rangesTheEarliest: 'Ranges, 0 the earliest',
    soldAtIn: 'Sold at, in seconds since 1970',
    paid: 'Paid',
    atListPrice: 'At list price',
    comps: 'Comps',
    discounts: 'Discounts',
    fees: 'Fees',
    taxInTickets: 'Tax in tickets',
    net: 'Net',
    presentedBy: 'Presented by',
    buyer: 'Buyer',
    telephone: 'Telephone',
    cancelled: 'Cancelled',
    chargedInError: 'Charged in error',
    daysToGo: 'Days to go',
    earlier: 'Earlier',
    from90Days: '31–90 days',
    from30Days: '8–30 days',
    from7Days: '1–7 days',
    onTheDay: 'On the day',
  },
  /** What a heading means, wherever it appears above a figure. */
  meanings: {
    sold: 'Places that were paid for or given away, and not given back.',
    reserved: 'Places that wait for payment: reservations, open invoices and open card payments.',
    blocked: 'Places that the house keeps from sale.',
    left: 'Places that are neither sold, reserved nor blocked.',
    tickets: 'Tickets sold, less those that came back.',
    payments: 'How often somebody paid this way. Refunds and free orders are not counted.',
    taken: 'What people paid, with fees and tax. An exchange counts with its difference.',
    givenBack: 'Money that has gone back to people.',
    dueBack:
      'Money of cancelled events that people have yet to get. On the day it is paid, it moves to Given back.',
    kept: 'Taken, less what was given back and what is due back.',
    balance: 'Taken, less what was given back.',
    net: 'Kept, less the fees and the tax in the tickets.',
    chargedInError: 'Card payments for which nobody got a ticket. They are in no other figure.',
  },
  /** By the id that a report's row has for other programs. */
  values: {
    ...methodWords,
    rounding: 'Cash rounding',
    'put-back': 'Put back by the seller',
    'ran-out': 'Time ran out',
    'not-paid': 'Not paid',
    'not-collected': 'Reserved, not collected',
    'Discounts and vouchers': 'Discounts and vouchers',
    'Comps, at list price': 'Comps, at list price',
    'Given back': 'Given back',
    'Due back': 'Due back',
    Exchanges: 'Exchanges',
    'Fees, in what was kept': 'Fees, in what was kept',
    'Tax, in what was kept': 'Tax, in what was kept',
  } as Record<string, string>,
  blockedFor: {
    house: 'house',
    'not for sale': 'not for sale',
    press: 'press',
    companions: 'companions',
    technical: 'technical',
    artists: 'artists',
    access: 'access',
    'other sellers': 'other sellers',
    withdrawn: 'withdrawn',
    Other: 'Other',
  } as Record<string, string>,
  /** From Monday, which is 1 in the reports. */
  weekdays: ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'],
  total: 'Total',
  fileName: 'report',
  stamp: (revision: number, read: string) => `Revision ${count(revision)}, read ${read}`,
  /** How a sheet and a CSV file write a day. */
  dayPattern: 'yyyy-mm-dd',
}
