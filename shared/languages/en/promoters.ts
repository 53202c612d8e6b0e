import type { Availability } from '../../selling/availability'
import { commonText } from './common'
import { count, counted } from './format'

/** The Promoters page, for managers. */
export const promotersText = {
  title: 'Promoters',
  intro: 'Promoters receive sales figures by email and can sign in to see their own events.',
  none: 'No promoters yet.',
  person: 'Person',
  noAddress: 'no email address',
  noPassword: 'cannot sign in',
  noEvents: 'no events',
  dismiss: 'Remove',
  dismissOne: (name: string) => `Remove ${name}`,
  newOne: 'New promoter',
  personHint: 'Search customers by name or email address.',
  nobody: 'No matches. Add the person under Customers first.',
  personMissing: 'Search for the person and select them below.',
  presenterMissing: 'Choose a promoter. The names come from the “Promoter” field of your events.',
  password: 'New password',
  passwordHint:
    'They will sign in with their email address and this password. It replaces any password they set as a customer.',
  appoint: 'Add promoter',
  made: (presenter: string) => `Saved. This person can now see events promoted by ${presenter}.`,
  quotas: {
    title: (presenter: string) => `Allocation for ${presenter}`,
    about:
      'Only the promoter can sell these tickets. They are taken from the last available seats of each ticket type.',
    none: 'This promoter has no upcoming events.',
    places: 'Allocation',
    placesOf: (event: string, ticket: string) => `Allocation for ${event}, ${ticket}`,
    wrong: (most: number) => `Enter a number from 0 to ${count(most)}.`,
    save: 'Save',
  },
}

/** Text shown to promoters, on screen and in emails. */
export const promoterText = {
  title: 'My events',
  meaning: 'Tickets sold include comps. Net sales are the amount paid, including fees and tax, less refunds.',
  noEvents: 'None of your events are on sale yet.',
  sales: 'Sales',
  statement: 'Statement',
  byDay: 'Sales by day',
  soFar: 'To date',
  today: 'Today',
  yesterday: 'Yesterday',
  nothingSold: 'No sales yet.',
  left: (event: Availability & { capacity: number }) =>
    `${commonText.placesLeft(event)} (capacity ${count(event.capacity)})`,
  settled: (mark: string, day: string) =>
    `Settlement ${mark} (all included events), closed and recorded as paid on ${day}`,
  changedSince:
    'Sales for this date have changed since then. The venue will settle the difference in a supplementary settlement.',
  quota: {
    title: 'Allocation',
    left: (places: number) => counted(places, 'ticket'),
    none: 'You have no allocation for this event.',
    count: 'Quantity',
    countWrong: (most: number) => `Enter a number from 1 to ${count(most)}.`,
    terms: 'The venue may add a booking fee. The box office issues the tickets once the invoice is paid.',
    sell: 'Sell and invoice me',
    made: (invoice: string, total: string) => `Invoice ${invoice} for ${total} has been issued.`,
  },
  invoices: {
    seats: 'Seats',
    title: 'My invoices',
    caption: 'Invoices for this event',
    number: 'Invoice',
    state: 'Status',
    paid: 'paid',
    due: (day: string) => `due ${day}`,
    cancelled: 'cancelled',
  },
  mail: {
    morning: (presenter: string, day: string) => `${presenter}: sales for ${day}`,
    afterPerformance: (performance: string) => `Final sales: ${performance}`,
  },
}
