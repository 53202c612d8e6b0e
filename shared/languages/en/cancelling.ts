import { count, counted, formatMoney, isOne, tickets } from './format'

const orders = (n: number) => counted(n, 'order')

/** Text for cancelling or postponing a performance, and for refunding or rebooking its customers. */
export const cancellingText = {
  topic: 'Cancel or postpone',
  title: 'Cancel or postpone',
  back: 'Back to the event',
  summary: {
    due: (sum: string, cash: string) => `to refund: ${sum} (${cash} in cash)`,
    toRing: 'still to call',
    settled: 'Customers and refunds: nothing due',
  },
  standing: {
    managerOnly: 'Only a manager can cancel or postpone.',
    going: (n: number) =>
      n === 0 ? 'Cancelled. Finishing…' : `Cancelled. Updating ${orders(n)} automatically…`,
    waitsForCard: 'A pending card payment must be resolved first.',
    done: 'Cancelled. The tickets are no longer valid.',
    next: 'Scan a customer’s ticket, or find their name below.',
    postponed: (from: string, to: string) => `Moved from ${from} to ${to}.`,
    tooLate: 'Tickets and seats remain valid. The doors have opened, so only standard refunds are available.',
    stayValid:
      'Tickets and seats remain valid. Customers who booked before the change and cannot attend can get a refund until the doors open.',
    clashes: (n: number) =>
      `${counted(n, 'manual ticket has', 'manual tickets have')} no seat. Offer a seat or a refund.`,
    otherPlan: 'Change seating plan',
  },
  figures: {
    tickets: (n: number, reserved: number) =>
      `Tickets${reserved > 0 ? ` (${count(reserved)} reserved)` : ''}, in ${orders(n)}`,
    taken: 'Total if all refunded',
    due: 'Refunds due',
    cash: 'Cash needed',
    ofItCash: 'Of which cash',
    bank: 'Cards and transfers',
    gift: 'Gift cards',
    elsewhere: 'Imported and agency',
    paid: 'Settled',
  },
  reason: 'Reason to give in the email to customers (optional)',
  cancel: {
    open: 'Cancel the performance…',
    ask: (n: number, sum: string) =>
      `Cancel this performance permanently? ${tickets(n)} ${isOne(n) ? 'becomes' : 'become'} invalid, and ${sum} must be refunded. Gift cards are credited immediately, and you pay out the other refunds yourself.`,
    isPast: (when: string) =>
      `The performance started on ${when}. Customers who attended will also be refunded.`,
    hasBegun: 'The doors have opened. Customers who are already inside will also be refunded.',
    answers: { yes: 'Cancel the performance', no: 'Keep it' },
  },
  postpone: {
    open: 'Postpone…',
    start: 'New date and time',
    same: 'Enter a new date or time.',
    ask: (when: string) =>
      `Postpone to ${when}? Tickets remain valid. Existing bookers can get a refund until the doors open.`,
    past: 'This time is in the past.',
    isPast: (when: string) =>
      `The performance started on ${when}. If it went ahead, do not postpone it, or its takings will count as money owed to customers again.`,
    far: (months: number) => `That is ${count(months)} months later. Check the year.`,
    overlaps: (name: string, when: string) => `The hall is booked for ${name} on ${when}.`,
    otherPlan: (name: string) =>
      `On that day, the hall uses a different seating plan for ${name}. This performance keeps its current plan and seats unless you change them.`,
    answers: { yes: 'Postpone', no: 'Change the date' },
    earlier: {
      ask: (when: string) =>
        `Bring forward to ${when}? Tickets remain valid. Existing bookers can get a refund until the doors open.`,
      warning: (old: string) =>
        `That is earlier than ${old}. Customers who miss the announcement will arrive too late.`,
      answers: { yes: 'Bring forward', no: 'Change the date' },
    },
  },
  lists: { all: 'Everyone', phone: 'Call list', bank: 'Bank refunds' },
  empty: {
    all: 'There are no ticket holders.',
    phone: 'None of the customers who need to be contacted has a telephone number.',
    bank: 'There are no card or bank refunds to make by hand.',
  },
  find: 'Name, seat or number',
  several: (n: number) => `${orders(n)} match. Choose with ↑ and ↓, then press Enter.`,
  more: (n: number) => `${count(n)} more not shown. Use the search, or print or save the full list.`,
  calls: {
    title: 'Contacted',
    tick: (name: string) => `${name} has been contacted`,
    reached: (n: number, all: number) =>
      `${count(n)} of ${count(all)} contacted. Ticks are shared with all tills.`,
  },
  mailLate: 'May not see the email in time',
  mailed: (n: number) =>
    `The list leaves out ${orders(n)} where the customer is emailed at least three hours before the start.`,
  notOnThisList: 'No match on this list. Press Enter to search everyone.',
  mailsComing:
    'Emails are still being prepared, so this list may change. Wait for this message to disappear before you print it.',
  noMail:
    'Email is not set up, so no emails will be sent. Write to any customers who have no telephone number.',
  unreachable: (n: number) => `${orders(n)} with no telephone number or email address. Put up a notice.`,
  print: 'Print',
  save: 'CSV',
  keptOf: (kept: number, all: number) => `${kept} of ${all} kept`,
  columns: {
    name: 'Name',
    phone: 'Phone',
    email: 'Email',
    number: 'Order',
    tickets: 'Tickets',
    money: 'Refund',
    state: 'Status',
    payment: 'Payment',
  },
  states: {
    'has-tickets': 'Has tickets',
    'being-cancelled': 'Being cancelled',
    'no-place': 'No seat',
    reserved: 'Reserved',
    paying: 'Card payment pending',
    due: 'Refund due',
    'paid-back': 'Refunded',
    'gift-card': 'Gift card',
    'other-date': 'Rebooked',
    'other-date-ended': 'Rebooking returned',
    waiting: 'Waiting list',
    released: 'No refund due',
  },
  bank: {
    total: (n: number, sum: string) => `${sum} in total for ${orders(n)}`,
    all: 'Tick all',
    tick: (number: string) => `Mark ${number} as paid`,
    reference: 'Bank reference',
    missing: 'Tick the orders and enter the reference.',
    book: 'Mark as paid…',
    ask: (n: number, sum: string) => `Has the bank paid out ${sum} for ${orders(n)}?`,
    hidden: (n: number) => `Your search hides ${count(n)} of the ticked orders.`,
    answers: { yes: 'Yes, mark as paid', no: 'Not yet' },
    did: (n: number) => `${orders(n)} marked as paid.`,
    paidBefore: (numbers: string) =>
      `These orders had already been settled at a till. Check that they were not refunded twice: ${numbers}`,
  },
  stripe: {
    start: 'Refund Stripe payments…',
    ready: (n: number, sum: string) =>
      `${sum} for ${orders(n)} can go straight back to the customers’ cards.`,
    ask: (n: number, sum: string) => `Refund ${sum} for ${orders(n)} through Stripe? This cannot be undone.`,
    answers: { yes: 'Refund to the cards', no: 'Not yet' },
    progress: (done: number, all: number) => `Refunding through Stripe: ${count(done)} of ${orders(all)}`,
    continues: 'You can leave this page. The refunds continue while any till with the Stripe key is running.',
    unfunded: (sum: string) => `Refunds of ${sum} are waiting for funds in your Stripe balance.`,
    addFunds: 'Add funds in Stripe’s dashboard, and Stripe will send them. Do not pay them in another way.',
    failed: 'Refund failed and is due again:',
    needsCard: 'Paid by Interac, so the customer must bring the card:',
    frozen: 'Disputed, or refunded in Stripe’s dashboard:',
    more: (n: number) => `and ${count(n)} more`,
  },
  window: {
    cancelled: (name: string, when: string) => `${name}, ${when}, has been cancelled.`,
    postponed: (name: string, when: string) => `${name} has moved to ${when}.`,
    gaveUp: (name: string, when: string) =>
      `Tickets for ${name} were returned because the performance moved to ${when}.`,
    clash: (name: string, when: string) =>
      `The seat on this manual ticket was not available: ${name}, ${when}.`,
    inAMoment:
      'Do not refund this order manually. The amount due will appear here as soon as the order has been processed.',
    stayValid: 'The tickets remain valid for the same seats.',
    staysReserved: 'The same seats are reserved for the new date.',
    noPlace: 'Press Alt+L to return the manual ticket, then offer a seat or a refund.',
    thenPlace: 'The customer can then choose a refund, a gift card or a seat.',
    spendsGift:
      'The refund is already on the customer’s gift card. This booking will be charged to that card.',
    showsGift: (end: string) => `Has the customer shown you the gift card ending in ${end}?`,
    takeBack: (n: number) => `Return ${tickets(n)}`,
    thenChoose: 'The seats go back on sale. The customer can then choose how to be refunded.',
    gaveGift: (minor: number, currency: string) =>
      `${formatMoney(minor, currency)} refunded to a new gift card`,
    date: 'Date',
    dayOfMonth: 'Or type the day of the month',
    notThatDay: 'No performance on that day has seats available.',
    places: { same: 'The same seats', other: 'Other seats', apart: 'Seats not together' },
    sitApart: (seats: string) => `These seats are not together: ${seats}. Does the customer accept them?`,
    wheelchair: (place: string) => `${place} is a wheelchair space`,
    book: (when: string) => `Book ${when}`,
    hasThatDate: 'This order already includes this date',
    samePrice: (isExchange: boolean) =>
      `There is nothing more to pay. If the new date is cheaper, the difference ${isExchange ? 'is still due as a refund' : 'goes on a gift card'}.`,
    exchanged: (isForCollection: boolean) =>
      `The tickets have been exchanged. There is nothing to pay.${isForCollection ? ' They were not printed, because the order is for collection.' : ''}`,
    noDate: 'This production has no other date on sale. A gift card can be used for any event.',
    noPlaces: 'No other date has similar seats. Refund to a gift card, then choose seats at the counter.',
    rebooked: (number: string, restMinor: number, currency: string) =>
      `These tickets replace those in order ${number}. There is nothing to pay.${restMinor > 0 ? ` Give the customer the new gift card for the remaining ${formatMoney(restMinor, currency)}. You can open it as a PDF from order ${number}.` : ''}`,
    hadOtherDate: (number: string) =>
      `The customer’s replacement tickets are no longer valid. See order ${number} for the refund.`,
    hasOtherDate: (number: string) => `The customer has moved to another date: ${number}`,
  },
}
