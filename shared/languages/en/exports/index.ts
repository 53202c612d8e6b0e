/**
 * These strings are part of a file format, not screen text. Spreadsheets, scripts and accounting programs match on them,
 * so each must stay exactly as it was released. Exports take their text only from this folder. A screen can reuse these
 * strings, but to reword that screen, give it its own text instead of changing them here.
 */

import { bookings } from './bookings'
import { filters, tables } from './tables'

export const exportText = {
  tables,
  filters,
  bookings,
  /** The customer lists for a cancelled or postponed performance. */
  cancelling: {
    fileNames: { all: 'Everybody', phone: 'Telephone list', bank: 'List for the bank' },
    headings: ['Order', 'Name', 'Telephone', 'E-mail', 'Amount', 'Currency'],
    bankHeadings: ['Method', 'Paid on', 'Card', 'Reference'],
    ticketHeadings: ['Tickets', 'State'],
    states: {
      'has-tickets': 'Has tickets',
      'being-cancelled': 'Being cancelled',
      'no-place': 'Has no place',
      reserved: 'Reserved',
      paying: 'Card payment open',
      due: 'Due back',
      'paid-back': 'Paid back',
      'gift-card': 'Gift card',
      'other-date': 'Another date',
      'other-date-ended': 'Other date given back',
      waiting: 'Waiting list',
      released: 'Nothing due back',
    },
  },
  subscribers: {
    fileName: 'subscribers',
    headings: ['Name', 'Season tickets', 'Seats', 'State', 'E-mail', 'Telephone', 'Order'],
    noName: 'Without a name',
    figures: { renewed: 'Renewed', new: 'New', waiting: 'Not paid yet', lost: 'Not renewed' },
    offers: { made: 'gave the seats up', missed: 'missed the deadline', 'not-made': 'had no reservation' },
    marks: {
      lacks: (date: string) => `no seat for ${date}`,
      deposit: 'has paid a deposit',
      bounced: 'the e-mail did not arrive',
      noEmail: 'no e-mail address',
      seatsOf: (name: string) => `has the seats of ${name}`,
    },
    oddNight: (when: string, seat: string) => `On ${when}: ${seat}`,
  },
  donors: {
    fileName: 'donors',
    letterName: 'acknowledgement',
    // biome-ignore format: one row
    headings: ['Name', 'First name', 'Last name', 'Email', 'Address', 'City', 'State', 'Postcode', 'Country', 'Year', 'Donations', 'Total', 'Currency'],
  },
  proof: {
    headings: [
      'Performance',
      'Old tickets',
      'Old total',
      'New tickets',
      'New total',
      'Tickets, difference',
      'Difference',
    ],
    changedHeadings: ['Tickets changed here', 'Changed here'],
    total: 'Total',
    fileName: 'proof',
  },
  agencyStatement: {
    fileName: 'statement',
    headings: [
      'Performance',
      'Its order',
      'Our order',
      'Barcodes',
      'Tickets in its lists',
      'Of these, refunded by us',
      'Sold for',
      'Refunded by it',
      'Owed',
      'Currency',
    ],
  },
  planTemplate: {
    fileName: 'template',
    lines: [
      ['Section', 'Row', 'First seat', 'Last seat', 'Quantity', 'Price zone', 'Kind', 'Door'],
      ['Stalls', 'A', '1', '14', '14', 'Front', '', '1'],
      ['Stalls', 'A', '15', '15', '1', 'Front', 'Wheelchair place', '1'],
      ['Stalls', 'A', '16', '16', '1', 'Front', 'Companion seat', '1'],
      ['Stalls', 'B-H', '1', '16', '16', 'Front', '', '1'],
      ['Balcony', 'A', '1', '20', '20', 'Back', '', '2'],
      ['Gallery', '', '', '', '40', '', '', ''],
    ],
  },
  fileNames: {
    lists: {
      customers: 'Customers',
      events: 'Performances',
      tickets: 'Sold tickets',
      'gift-cards': 'Gift cards',
      vouchers: 'Vouchers',
    },
    allLists: 'export',
    mailing: {
      newsletter: 'newsletter',
      post: 'letters',
      telephone: 'calls',
      presenters: 'promoter',
      unsubscribed: 'unsubscribed',
    },
  },
  /** Names that are stored in records. Reports group by these names, and later records are matched against them. */
  stored: {
    priceTypes: {
      adult: 'Adult',
      child: 'Child',
      concession: 'Concession',
      carer: 'Carer',
      infant: 'Infant',
    },
    area: 'Floor',
    selfService: 'Self-service',
    onlineShop: 'Online shop',
    waitingList: 'Waiting list',
    guestList: 'Guest list',
    /** The default type for an imported performance. */
    usualType: 'Event',
    /** The seller name for sales made in the venue’s previous system. */
    soldBefore: 'Sold before',
  },
}
