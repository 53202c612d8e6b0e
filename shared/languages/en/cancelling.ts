import { count, counted, formatMoney, isOne, tickets } from './format'

const orders = (n: number) => counted(n, 'order')

/** Cancelling and postponing a performance, and serving its guests afterwards. */
export const cancellingText = {
  topic: 'Call off',
  title: 'Cancel or postpone',
  back: 'Back to the event',
  summary: {
    due: (sum: string, cash: string) => `to pay back: ${sum}, of it ${cash} in cash`,
    toRing: 'still to ring',
    settled: 'Guests and money: nothing is due back',
  },
  standing: {
    managerOnly: 'Only a manager can cancel or postpone.',
    going: (n: number) =>
      n === 0 ? 'Cancelled. Finishing…' : `Cancelled. Still to take back: ${orders(n)}.`,
    waitsForCard: 'An open card payment must be settled first.',
    done: 'Cancelled. All tickets are taken back.',
    next: 'Scan a guest’s ticket, or find the name below.',
    postponed: (from: string, to: string) => `Moved from ${from} to ${to}.`,
    tooLate:
      'Tickets and seats stay valid. The doors are open, so money goes back only by an ordinary refund.',
    stayValid:
      'Tickets and seats stay valid. Whoever bought for another time, and cannot come, gets the money back until the doors open.',
    clashes: (n: number) => `${counted(n, 'blank has', 'blanks have')} no place: offer one, or the money.`,
    otherPlan: 'Move to another plan',
  },
  figures: {
    tickets: (n: number, reserved: number) =>
      `Tickets${reserved > 0 ? ` (${count(reserved)} reserved)` : ''}, in ${orders(n)}`,
    taken: 'If all get their money',
    due: 'Still due back',
    cash: 'Cash the window needs',
    ofItCash: 'Of it in cash',
    bank: 'Cards and transfers',
    gift: 'Gift cards',
    elsewhere: 'Sold before, agencies',
    paid: 'Settled',
  },
  reason: 'The reason, as the guests’ e-mail is to give it (optional)',
  cancel: {
    open: 'Cancel the performance…',
    ask: (n: number, sum: string) =>
      `Cancel it for good? ${tickets(n)} ${isOne(n) ? 'ends' : 'end'}, and ${sum} goes back: to gift cards at once, the rest when you pay it.`,
    isPast: (when: string) => `It began on ${when}. Guests who came get their money back too.`,
    hasBegun: 'Its doors have opened. Guests who are inside get their money back too.',
    answers: { yes: 'Cancel the performance', no: 'Keep it' },
  },
  postpone: {
    open: 'Postpone…',
    start: 'New start',
    same: 'Type a new date or time.',
    ask: (when: string) =>
      `Postpone to ${when}? Tickets stay valid. Whoever bought for another time may have their money back until the doors open.`,
    past: 'This time has passed.',
    isPast: (when: string) =>
      `It began on ${when}. If it took place, do not postpone it: its takings would count as owed to the guests again.`,
    far: (months: number) => `That is ${count(months)} months later. Check the year.`,
    overlaps: (name: string, when: string) => `${name} needs the hall on ${when}.`,
    otherPlan: (name: string) =>
      `On that day the hall has another plan, for ${name}. This performance keeps its own plan and seats until you move it.`,
    answers: { yes: 'Postpone', no: 'Change the date' },
    earlier: {
      ask: (when: string) =>
        `Bring forward to ${when}? Tickets stay valid. Whoever bought for another time may have their money back until the doors open.`,
      warning: (old: string) =>
        `That is earlier than ${old}. Guests who do not hear of it will come too late.`,
      answers: { yes: 'Bring forward', no: 'Change the date' },
    },
  },
  lists: { all: 'Everybody', phone: 'Telephone list', bank: 'List for the bank' },
  empty: {
    all: 'Nobody has a ticket.',
    phone: 'Nobody who must be told has left a telephone number.',
    bank: 'Nothing is due to a card or an account.',
  },
  find: 'Name, seat or number',
  several: (n: number) => `${orders(n)} match. Choose with ↑ and ↓, then press Enter.`,
  more: (n: number) => `${count(n)} more. Search for them; paper and file have all.`,
  calls: {
    title: 'Told',
    tick: (name: string) => `${name} has been told`,
    reached: (n: number, all: number) => `${count(n)} of ${count(all)} told. Every till shows the ticks.`,
  },
  mailLate: 'May not be read in time',
  mailed: (n: number) =>
    `Not listed: ${orders(n)} whose e-mail goes out at least three hours before the start.`,
  notOnThisList: 'Not on this list. Enter searches everybody.',
  mailsComing:
    'The e-mails are being written, so this list may still change. Print it when this line has gone.',
  noMail: 'The house has not set up e-mail, so nobody gets one. Write to those who have no telephone.',
  unreachable: (n: number) => `${orders(n)} without telephone or e-mail: put up a notice.`,
  print: 'Print',
  save: 'CSV',
  keptOf: (kept: number, all: number) => `${kept} of ${all} kept`,
  columns: {
    name: 'Name',
    phone: 'Telephone',
    email: 'E-mail',
    number: 'Order',
    tickets: 'Tickets',
    money: 'Money',
    state: 'State',
    payment: 'Payment',
    method: 'Method',
    amount: 'Amount',
    currency: 'Currency',
    paidAt: 'Paid on',
    card: 'Card',
    reference: 'Reference',
  },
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
  bank: {
    total: (n: number, sum: string) => `${sum} in all, for ${orders(n)}`,
    all: 'Tick all',
    tick: (number: string) => `The bank has paid ${number}`,
    reference: 'The bank’s reference',
    missing: 'Tick the orders, and type the reference.',
    book: 'The bank has paid…',
    ask: (n: number, sum: string) => `Has ${sum} left the account, for ${orders(n)}?`,
    hidden: (n: number) => `Your search hides ${count(n)} of the ticked orders.`,
    answers: { yes: 'Book as paid', no: 'Not yet' },
    did: (n: number) => `${orders(n)} booked as paid.`,
    paidBefore: (numbers: string) =>
      `Already settled at a till, so check that they were not paid twice: ${numbers}`,
  },
  window: {
    cancelled: (name: string, when: string) => `${name}, ${when}, is cancelled.`,
    postponed: (name: string, when: string) => `${name} has moved to ${when}.`,
    gaveUp: (name: string, when: string) =>
      `Tickets for ${name} were given back, because it moved to ${when}.`,
    clash: (name: string, when: string) => `The place of this blank was not free: ${name}, ${when}.`,
    inAMoment: 'Do not refund by hand. This page shows what is due as soon as this order has its turn.',
    stayValid: 'The tickets and their seats stay valid.',
    staysReserved: 'The same places are reserved for the new date.',
    noPlace: 'Take the blank back with Alt+L, and then give a place or the money.',
    thenPlace: 'The guest then chooses: the money, a gift card, or a place.',
    spendsGift: 'The money is on the guest’s gift card. Booking takes it off that card.',
    showsGift: (end: string) => `Has the guest shown you the gift card that ends in ${end}?`,
    takeBack: (n: number) => `Take back ${tickets(n)}`,
    thenChoose: 'The places go on sale. The guest then chooses what becomes of the money.',
    gaveGift: (minor: number, currency: string) => `${formatMoney(minor, currency)} is on a new gift card`,
    date: 'Date',
    dayOfMonth: 'Or type the day of the month',
    notThatDay: 'No date with places is on that day.',
    places: { same: 'The same places', other: 'Other seats' },
    wheelchair: (place: string) => `${place} is a wheelchair place`,
    book: (when: string) => `Book ${when}`,
    hasThatDate: 'The order has this date already',
    samePrice: 'The guest pays nothing more. If the date is cheaper, the rest goes on a gift card.',
    noDate: 'This production has no other date on sale. A gift card pays for any event.',
    noPlaces: 'No other date has such places. Give a gift card, and choose places at the counter.',
    rebooked: (number: string, restMinor: number, currency: string) =>
      `These tickets replace those of ${number}. Nothing is to pay.${restMinor > 0 ? ` ${formatMoney(restMinor, currency)} is left on a new gift card: hand it over. Its PDF is on ${number}.` : ''}`,
    hadOtherDate: (number: string) =>
      `The guest’s other date is no longer valid. For its money, see ${number}.`,
    hasOtherDate: (number: string) => `The guest has another date: ${number}`,
  },
}
