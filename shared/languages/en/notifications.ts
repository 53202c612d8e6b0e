import { counted } from './format'

/** The text of each kind of notification. `event` is an event's name with its date. */
export const newsText = {
  event: (name: string, when: string) => `${name} (${when})`,
  soldOut: (event: string) => `${event} is sold out.`,
  fewLeft: (event: string, left: number) => `${event} has only ${counted(left, 'ticket')} left.`,
  soon: (name: string, when: string) => `${name} is coming up on ${when}.`,
  saleEnds: (event: string, when: string) => `Sales for ${event} close on ${when}.`,
  ticketSaleEnds: (event: string, when: string, ticket: string) =>
    `Sales of “${ticket}” for ${event} close on ${when}.`,
  rescheduled: (name: string, from: string, to: string) => `${name} has moved from ${from} to ${to}.`,
  reseated: (event: string) => `Your seats for ${event} have changed.`,
  cancelled: (event: string) => `${event} has been cancelled.`,
  placesBack: (event: string) =>
    `Tickets for ${event} are available again. They have not been reserved for you.`,
  dueBack: (number: string, amount: string) => `You are due a refund of ${amount} for order ${number}.`,
  givenBack: (number: string, amount: string) => `${amount} has been refunded for order ${number}.`,
  donated: (number: string, amount: string) =>
    `Thank you for donating ${amount} from order ${number} to the venue.`,
  donationSubject: (number: string) => `Your donation (${number})`,
  refundSubject: (number: string) => `Your refund (${number})`,
  reservationEnds: (number: string, event: string, when: string) =>
    `Your reservation ${number} for ${event} expires on ${when}.`,
  cardPending: (number: string, event: string) =>
    `The card payment for ${event}, order ${number}, is still pending. Please contact the box office.`,
  invoiceDue: (number: string, event: string, amount: string, day: string) =>
    `Your payment of ${amount} for ${event}, order ${number}, is due on ${day}.`,
  paperOut: (till: string) => `The printer at till ${till} is out of paper.`,
  tillOffline: (till: string, when: string) => `Till ${till} has been offline since ${when}.`,
  shiftOpen: (drawer: number, day: string) =>
    `The shift that started on ${day} is still open on drawer ${drawer}.`,
  backupOld: (when: string) => `The last verified backup is from ${when}.`,
  noBackup: 'This venue has no verified backup.',
  /** Subjects that name a till. They must fit on one line on the Counter screen. */
  tillSubjects: {
    'paper-out': (till: string) => `${till} is out of paper`,
    'till-offline': (till: string) => `${till} is offline`,
  },
  subjects: {
    'few-left': 'Limited availability',
    'sold-out': 'Sold out',
    'places-back': 'Tickets available again',
    soon: 'Coming up',
    'sale-ends': 'Sales close soon',
    rescheduled: 'New date or time',
    reseated: 'New seats',
    cancelled: 'Cancelled',
    'reservation-ends': 'Your reservation expires soon',
    'card-pending': 'Payment pending',
    'invoice-due': 'Payment pending',
    'shift-open': 'A shift is still open',
    'backup-old': 'Backup overdue',
  },
}

/** The notification list for staff. */
export const notificationsText = {
  none: 'No notifications yet. Alerts appear here when, for example, a printer runs out of paper or a till goes offline.',
  unread: 'New',
  address: 'Your email address',
  goTo: (address: string) => `Your notifications are also sent to ${address}.`,
  goNowhere: 'Enter an address to receive your notifications by email too.',
  noAddress: 'Enter an address such as name@example.org, or leave the field blank.',
  save: 'Save',
}

/** The card on a customer's page. */
export const subscriptionsText = {
  title: 'Event alerts',
  intro:
    'The customer is notified when the event is coming up, is rescheduled or cancelled, or is about to go off sale.',
  noEmail: 'This customer has no email address, so no emails will be sent.',
  event: 'Event',
  noEvent: 'Choose an event.',
  limit: 'Alert when tickets left fall to',
  limitHint: 'Optional. Enter 0 for sold out. No alert is sent if availability is already below this number.',
  noNumber: 'Enter a whole number such as 10, or leave the field blank.',
  subscribe: 'Notify',
  waits: (limit: number) => `Alert at ${counted(limit, 'ticket')} left`,
  reached: (limit: number) => `Alerted at ${counted(limit, 'ticket')} left or fewer`,
  waitsForPlaces: 'Alert when tickets are available again',
  endAll: 'Stop all',
  getsSales: 'Receives the promoter’s sales figures by email',
  end: (event: string) => `Stop alerts for ${event}`,
}
