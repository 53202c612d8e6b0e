import { count, counted } from './format'

/** The managers' page. */
export const promotersText = {
  title: 'Promoters',
  intro: 'They get their sales by e-mail, and can sign in to see their own events.',
  none: 'Nobody is a promoter yet.',
  person: 'Person',
  noAddress: 'no e-mail address',
  noPassword: 'cannot sign in',
  noEvents: 'no such event',
  dismiss: 'Remove',
  dismissOne: (name: string) => `Remove ${name}`,
  newOne: 'New promoter',
  personHint: 'Search the customers by name or e-mail address.',
  nobody: 'Nobody matches. Add the person under Customers first.',
  personMissing: 'Search for the person, and choose them below.',
  presenterMissing: 'Choose a promoter. An event names one under “Promoter”.',
  password: 'New password',
  passwordHint:
    'They sign in with it and their e-mail address. A password that they chose as a customer stops working.',
  appoint: 'Make promoter',
  made: (presenter: string) => `Saved. This person now sees the events of ${presenter}.`,
  quotas: {
    title: (presenter: string) => `Quota of ${presenter}`,
    about: 'Only the promoter sells these places. They are the last free ones of each ticket type.',
    none: 'This promoter has no coming event.',
    places: 'Quota',
    placesOf: (event: string, ticket: string) => `Quota for ${event}, ${ticket}`,
    wrong: (most: number) => `Type a number from 0 to ${count(most)}.`,
    save: 'Save',
  },
}

/** What a promoter reads, on the screen and by e-mail. */
export const promoterText = {
  title: 'My events',
  meaning: 'Sold includes comps. Net sales are what people paid, with fees and tax, less refunds.',
  noEvents: 'None of your events is on sale yet.',
  sales: 'Sales',
  statement: 'Statement',
  byDay: 'Sales by day',
  soFar: 'So far',
  today: 'Today',
  yesterday: 'Yesterday',
  nothingSold: 'Nothing is sold yet.',
  left: (left: number, capacity: number) => `${count(left)} of ${counted(capacity, 'place')} left`,
  settled: (mark: string, day: string) =>
    `Settlement ${mark} for all its events, closed and booked as paid on ${day}`,
  changedSince: 'This date’s sales have changed since. The house settles the difference in a supplement.',
  quota: {
    title: 'Quota',
    left: (places: number) => counted(places, 'place'),
    none: 'The house keeps no places of this event for you to sell.',
    count: 'How many',
    countWrong: (most: number) => `Type a number from 1 to ${count(most)}.`,
    terms: 'The house may add its fee. The box office hands out the tickets when the invoice is paid.',
    sell: 'Sell on my invoice',
    made: (invoice: string, total: string) => `Invoice ${invoice} for ${total} is issued.`,
  },
  invoices: {
    title: 'My invoices',
    caption: 'Invoices for this event',
    number: 'Invoice',
    state: 'State',
    paid: 'paid',
    due: (day: string) => `due ${day}`,
    cancelled: 'cancelled',
  },
  mail: {
    morning: (presenter: string, day: string) => `${presenter}: sales of ${day}`,
    afterPerformance: (performance: string) => `Final sales: ${performance}`,
  },
}
