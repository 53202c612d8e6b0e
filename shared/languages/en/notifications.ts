import { counted } from './format'

/** The sentence of each kind of notification. `event` is an event's name with its date. */
export const newsText = {
  event: (name: string, when: string) => `${name} (${when})`,
  soldOut: (event: string) => `${event} is sold out.`,
  fewLeft: (event: string, left: number) => `${event} has only ${counted(left, 'place')} left.`,
  soon: (name: string, when: string) => `${name} is coming up: ${when}.`,
  saleEnds: (event: string, when: string) => `The sale for ${event} ends on ${when}.`,
  ticketSaleEnds: (event: string, when: string, ticket: string) =>
    `The sale of “${ticket}” for ${event} ends on ${when}.`,
  rescheduled: (name: string, from: string, to: string) => `${name} has moved from ${from} to ${to}.`,
  reseated: (event: string) => `Your seats for ${event} have changed.`,
  cancelled: (event: string) => `${event} is cancelled.`,
  placesBack: (event: string) => `Places for ${event} are on sale again. They are not kept for you.`,
  dueBack: (number: string, amount: string) => `${amount} is due back to you for order ${number}.`,
  givenBack: (number: string, amount: string) => `${amount} has been refunded for order ${number}.`,
  donated: (number: string, amount: string) =>
    `Thank you for leaving ${amount} of order ${number} to the house as a donation.`,
  donationSubject: (number: string) => `Your donation (${number})`,
  refundSubject: (number: string) => `Your refund (${number})`,
  reservationEnds: (number: string, event: string, when: string) =>
    `Your reservation ${number} for ${event} runs out on ${when}.`,
  cardPending: (number: string, event: string) =>
    `The card payment of order ${number} for ${event} is still pending. Please ask at the box office.`,
  invoiceDue: (number: string, event: string, amount: string, day: string) =>
    `The payment of ${amount} for order ${number}, ${event}, is pending. It is due on ${day}.`,
  paperOut: (till: string) => `The printer of till ${till} is out of paper.`,
  tillOffline: (till: string, when: string) => `Till ${till} has been off line since ${when}.`,
  shiftOpen: (drawer: number, day: string) => `The shift of drawer ${drawer} from ${day} is still open.`,
  backupOld: (when: string) => `The last checked backup is from ${when}.`,
  noBackup: 'This house has no checked backup.',
  /** The subjects that name a till. They fit into the line at the counter. */
  tillSubjects: {
    'paper-out': (till: string) => `${till} is out of paper`,
    'till-offline': (till: string) => `${till} is off line`,
  },
  subjects: {
    'few-left': 'Places left',
    'sold-out': 'Sold out',
    'places-back': 'Places again',
    soon: 'Coming up',
    'sale-ends': 'The sale ends',
    rescheduled: 'New date or time',
    reseated: 'New seats',
    cancelled: 'Cancelled',
    'reservation-ends': 'Your reservation runs out',
    'card-pending': 'Payment pending',
    'invoice-due': 'Payment pending',
    'shift-open': 'A shift is still open',
    'backup-old': 'The backup is old',
  },
}

/** The staff's list of notifications. */
export const notificationsText = {
  none: 'Nothing so far. Here you learn that paper is out or a till is off line, for example.',
  unread: 'New',
  address: 'Your e-mail address',
  goTo: (address: string) => `Your notifications also go to ${address}.`,
  goNowhere: 'With an address, you also get your notifications by e-mail.',
  noAddress: 'Type an address such as name@example.org, or nothing.',
  save: 'Save',
}

/** The card on a customer's page. */
export const subscriptionsText = {
  title: 'Tell me when…',
  intro: 'The customer hears when the event is soon, is moved or cancelled, or its sale ends.',
  noEmail: 'Without an e-mail address, they get no e-mail.',
  event: 'Event',
  noEvent: 'Choose an event.',
  limit: 'Also tell when places fall to',
  limitHint: 'May stay empty. 0 means sold out. A number that is passed already tells nothing.',
  noNumber: 'Type a whole number such as 10, or nothing.',
  subscribe: 'Notify',
  waits: (limit: number) => `Also at ${counted(limit, 'place')} left`,
  reached: (limit: number) => `Was told at ${counted(limit, 'place')} left or fewer`,
  waitsForPlaces: 'Also when places come back',
  endAll: 'Stop all',
  getsSales: 'Gets the promoter’s sales by e-mail',
  end: (event: string) => `Stop notifying about ${event}`,
}
