import { count, counted, formatMoney, listOf } from './format'

const places = (n: number) => counted(n, 'ticket')

export const waitingText = {
  title: 'Waiting list',
  nobody: 'No one is waiting',
  waitFor: (n: number) => `waiting for ${places(n)}`,
  offered: (n: number) => `${counted(n, 'open offer')}`,
  toCall: (n: number) => `${count(n)} to call`,
  toCallOut: (n: number) => `${count(n)} to call out in the foyer`,
  missedInFoyer: (n: number) => `${count(n)} in the foyer expired without being called`,
  toPay: 'To pay',
  late: {
    mayLose: (name: string, when: string) =>
      `${name} is expected by ${when}. After that, their tickets may go to someone else.`,
    isLate: (name: string, when: string) =>
      `${name} was expected by ${when} and is late. Their tickets may now go to someone else.`,
    hasLost: (name: string, when: string) =>
      `${name} did not arrive in time. Their tickets were released ${when}.`,
  },
  lapsed: {
    'to-call': 'Expired, not called',
    mailed: 'Expired, no reply to email',
    'no-answer': 'Expired, no answer',
    coming: 'Late, tickets released',
    declined: 'Declined',
    'gave-back': 'Tickets returned',
  },
  askLeft: (name: string) => `${name} is marked as in the foyer. Have they left?`,
  hasOffer: 'This customer already has an offer. To reduce the number of tickets, open the order (Alt+O).',
  askNotComing: (name: string) =>
    `${name} has already accepted. Undo their acceptance? The offer will expire sooner.`,
  takenFrom: (names: string[]) => `These tickets came from an expired reservation for ${listOf(names)}.`,
  search: 'Name or phone',
  noMatch: 'No matches on this list.',
  empty:
    'No one is waiting. Returned tickets are reserved for the first person on the list whose request they match.',
  doorsAhead: (when: string) => `Once the doors open (${when}), offers go only to people in the foyer.`,
  doorsOpen: 'The doors are open. Offers now go only to people in the foyer and last five minutes.',
  isOver: 'Sales have closed, so no more offers will be made.',
  offerTime: 'How long an offer lasts',
  lastsMinutes: (n: number) => `Offers last ${counted(n, 'minute')}`,
  lastsHours: (n: number) => `Offers last ${counted(n, 'hour')}`,
  places,
  anyTicket: 'Any ticket',
  goneTicket: 'Ticket no longer on sale',
  hasWheelchair: 'Needs a wheelchair space',
  maySitApart: 'Can sit apart',
  isHere: 'In the foyer',
  until: (when: string) => `until ${when}`,
  callOut: 'Call out their name',
  standing: {
    waiting: 'Waiting',
    'to-call': 'Call now',
    mailed: 'Email sent',
    coming: 'Coming',
    'no-answer': 'No answer',
    bought: 'Purchased',
    lapsed: 'Offer not taken up',
  },
  acts: {
    add: 'Add customer',
    amend: 'Edit',
    open: 'Open order',
    left: 'Left the foyer',
    passOn: 'Offer to next',
    again: 'Rejoin list',
    remove: 'Remove from list',
  },
  askPassOn: (name: string) => `Release the tickets reserved for ${name}?`,
  askRemove: (name: string) => `Remove ${name} from the list?`,
  answers: { yes: 'Yes', no: 'No' },
  form: {
    name: 'Name',
    phone: 'Phone',
    email: 'Email',
    count: 'Quantity',
    ticket: 'Ticket',
    known: 'Already a customer?',
    listed: 'This name and number are already on the list.',
    numberInName: 'Enter only the name here. The phone number and quantity have their own fields.',
    noName: 'Enter a name.',
    noContact: 'Enter a phone number or email address.',
    wrongPhone: 'Enter a valid phone number.',
    wrongEmail: 'Enter a valid email address.',
    wrongCount: (most: number) => `1 to ${count(most)}`,
    save: 'Add',
  },
  bypass: {
    title: 'Bypass the list',
    intro: (minutes: number) =>
      `This till can make one sale in the next ${counted(minutes, 'minute')}. During that time, returned tickets will not be offered to the waiting list.`,
    takeFrom: (name: string) => `Withdraw the offer to ${name}`,
    keepsTurn:
      'They will keep their place on the list. If they already know about the offer, tell them it has been withdrawn.',
    start: 'Allow',
    running: (till: string, time: string) => `${till} can bypass the waiting list until ${time}`,
    end: 'Resume offers',
  },
  letter: {
    subject: (event: string) => `Tickets are available for you: ${event}`,
    reserved: (number: string, totalMinor: number, currency: string) =>
      `Good news! Tickets have become available, and we have reserved them for you from the waiting list. Your reservation number is ${number} and the total is ${formatMoney(totalMinor, currency)}.`,
    answerBy: (when: string) =>
      `Please pay at the box office or confirm that you are coming by ${when}. Otherwise, we will offer the tickets to the next person on the list, and you will not be charged.`,
    how: (button: string) =>
      `To confirm, contact the box office with your reservation number. If you have an account with us, you can also sign in and choose “${button}”.`,
    toAccount: 'Reply in your account',
  },
}
