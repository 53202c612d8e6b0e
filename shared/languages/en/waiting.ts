import { count, counted, formatMoney, listOf } from './format'

const places = (n: number) => counted(n, 'place')

export const waitingText = {
  title: 'Waiting list',
  nobody: 'Nobody is waiting',
  waitFor: (n: number) => `waiting for ${places(n)}`,
  offered: (n: number) => `${counted(n, 'offer')} open`,
  toCall: (n: number) => `${count(n)} to call`,
  toCallOut: (n: number) => `${count(n)} to call out in the foyer`,
  missedInFoyer: (n: number) => `${count(n)} in the foyer ran out uncalled`,
  toPay: 'To pay',
  late: {
    mayLose: (name: string, when: string) =>
      `${name} is coming, but is expected by ${when}. After that, their places go to whoever needs them.`,
    isLate: (name: string, when: string) =>
      `${name} is late: they were expected by ${when}. Their places go to whoever needs them.`,
    hasLost: (name: string, when: string) =>
      `${name} was coming, but was late. Their places were released ${when}.`,
  },
  lapsed: {
    'to-call': 'Ran out, never called',
    mailed: 'Ran out, e-mail unanswered',
    'no-answer': 'Missed, no answer',
    coming: 'Late, places released',
    declined: 'Declined',
  },
  askLeft: (name: string) => `${name} is marked as in the foyer. Have they left?`,
  askNotComing: (name: string) => `${name} has said yes. Take that back, so that the offer runs out sooner?`,
  takenFrom: (names: string[]) =>
    `Released for this offer, because it had run out: the reservation of ${listOf(names)}.`,
  search: 'Name or telephone',
  noMatch: 'Nobody on this list fits that.',
  empty: 'Nobody is waiting. A place that comes back is reserved for the first in line whose wish it fits.',
  doorsAhead: (when: string) => `From the doors, ${when}, only people in the foyer get offers.`,
  doorsOpen: 'The doors are open: only people in the foyer get offers, for five minutes.',
  ofThemAccessible: (n: number) => `Of them, ${count(n)} only for a wheelchair user and companion.`,
  free: (n: number) => `${places(n)} free.`,
  offerTime: 'How long an offer lasts',
  lastsMinutes: (n: number) => `Offers last ${counted(n, 'minute')}`,
  lastsHours: (n: number) => `Offers last ${counted(n, 'hour')}`,
  places,
  anyTicket: 'Any ticket',
  goneTicket: 'Ticket no longer on sale',
  hasWheelchair: 'With a wheelchair place',
  maySitApart: 'May sit apart',
  isHere: 'In the foyer',
  until: (when: string) => `until ${when}`,
  callOut: 'Call out the name',
  standing: {
    waiting: 'Waiting',
    'to-call': 'Call now',
    mailed: 'E-mail sent',
    coming: 'Is coming',
    'no-answer': 'No answer',
    bought: 'Has bought',
    lapsed: 'Offer not taken',
  },
  acts: {
    add: 'Add somebody',
    amend: 'Change',
    open: 'Open the order',
    left: 'Has left the foyer',
    passOn: 'Offer to the next',
    again: 'Wait again',
    remove: 'Take off the list',
  },
  askPassOn: (name: string) => `Release the places that are reserved for ${name}?`,
  askRemove: (name: string) => `Take ${name} off the list?`,
  answers: { yes: 'Yes', no: 'No' },
  form: {
    name: 'Name',
    phone: 'Telephone',
    email: 'E-mail',
    count: 'Places',
    ticket: 'Ticket',
    known: 'Already a customer?',
    listed: 'This name and number are on the list already.',
    numberInName: 'Type only the name here. Telephone and places have their own fields.',
    noName: 'Type a name.',
    noContact: 'Type a number or an e-mail address.',
    wrongPhone: 'This is not a telephone number.',
    wrongEmail: 'This is not an e-mail address.',
    wrongCount: (most: number) => `1 to ${count(most)}`,
    save: 'Add',
  },
  bypass: {
    title: 'Sell past the list',
    intro: (minutes: number) =>
      `This till may make one sale within ${counted(minutes, 'minute')}. Until then, places that come back are offered to nobody.`,
    takeFrom: (name: string) => `Take back the offer to ${name}`,
    keepsTurn: 'They keep their turn. If they know of the offer, tell them.',
    start: 'Allow',
    running: (till: string, time: string) => `${till} may sell past the waiting list until ${time}`,
    end: 'Serve the list again',
  },
  letter: {
    subject: (event: string) => `Your turn on the waiting list: ${event}`,
    reserved: (number: string, totalMinor: number, currency: string) =>
      `Good news from the waiting list: we have made reservation ${number} for you. It comes to ${formatMoney(totalMinor, currency)}.`,
    answerBy: (when: string) =>
      `Please pay at the box office, or tell us that you are coming, by ${when}. After that the offer goes to the next in line, and you owe nothing.`,
    how: (button: string) =>
      `To tell us, give the box office your reservation’s number. If you have an account on our ticket page, you can sign in there instead, and choose “${button}”.`,
    toAccount: 'Answer in your account',
  },
}
