import type { OrderActionName } from '#shared/contract/actions'
import { formatMoney } from '#shared/domain/money'
import type { PaymentMethod } from '#shared/domain/order'
import { methodWords } from '#shared/domain/order'
import { count, counted, isOne } from '../../ui/text/common'
import type { ActName } from './rules/acts'
import { inRuns, type RowSeats } from './rules/row-seats'
import type { Beginning } from './rules/timeline'

const tickets = (n: number) => counted(n, 'ticket')

const inMethod: Record<PaymentMethod, string> = {
  cash: 'in cash',
  card: 'on the card',
  voucher: 'as a voucher',
  gift: 'on a gift card',
  invoice: 'on an invoice',
  transfer: 'by transfer',
  other: 'in another way',
}

/** The strings of the orders' screen. */
export const ordersText = {
  tickets,
  methods: methodWords,
  inMethod,

  // The list
  title: 'Orders',
  search: 'Find an order',
  searchHint: 'Number, name, e-mail, seat such as F 9, or scan a ticket',
  clearSearch: 'Clear the search',
  thisTill: 'This till',
  allTills: 'All tills',
  lastOrders: 'Latest orders',
  found: (n: number, more: boolean) =>
    n === 1 && !more ? '1 order' : `${count(n)}${more ? '+' : ''} orders`,
  columns: {
    number: 'Number',
    when: 'When',
    status: 'State',
    event: 'Event and places',
    buyer: 'Buyer',
    seller: 'Sold by',
    total: 'Total',
  },
  noBuyer: 'Walk-up',
  places: (rows: readonly RowSeats[], named: number, all: number) => {
    const names = rows.map(({ row, seats }) =>
      seats.length === 0 ? row : `${row}, seat${isOne(seats.length) ? '' : 's'} ${inRuns(seats)}`,
    )
    return `${names.join('; ')}${all > named ? ` and ${count(all - named)} more` : ''}`
  },
  standing: (areaName: string, n: number) => `${areaName} · ${tickets(n)}`,
  moreEvents: (n: number) => `and ${count(n)} more ${isOne(n) ? 'event' : 'events'}`,
  soldAt: (name: string, terminalId: string) => `${name} · ${terminalId}`,
  returned: (minor: number, currency: string) => `${formatMoney(minor, currency)} back`,
  due: (minor: number, currency: string) => `${formatMoney(minor, currency)} due back`,
  more: 'Show more',
  nothing: (text: string) => `Nothing found for “${text.length > 60 ? `${text.slice(0, 60)}…` : text}”`,
  nothingHint: 'Check the number, or try the name of the buyer or the seat: Row F 9.',
  nothingScanned: 'No order has this code. It may be another venue’s ticket, or not a ticket at all.',
  nothingYet: 'Nothing has been sold yet',
  nothingYetHint: 'Orders appear here as they are made.',
  notSold: {
    free: (place: string) => `${place} is free: nobody has it.`,
    held: (place: string) => `${place} is in a basket right now, not sold.`,
    blocked: (place: string) => `${place} is blocked by the house, not sold.`,
  },
  keys: { slash: '/', enter: 'Enter', escape: 'Esc' },

  invoiced: 'On invoice',
  partly: 'Partly refunded',
  refunded: 'Refunded',
  dueBack: 'Money due back',

  // The page
  back: 'Orders',
  notThere: 'This order does not exist',
  notThereHint: 'The sale may not have gone through. Search by order number or seat.',
  by: (name: string, terminalId: string) => `${name} at ${terminalId}`,
  reservedUntil: (when: string) => `kept until ${when}`,
  dueOn: (when: string) => `due ${when}`,
  changedElsewhere: (what: string, who: string, where: string) =>
    `${what}, by ${who} at ${where}, a moment ago.`,
  ticketsTitle: 'Tickets',
  choose: (name: string) => `Choose ${name}`,
  chooseAll: 'Choose all tickets',
  chosen: (n: number, all: number) => `${count(n)} of ${count(all)} chosen`,
  gone: {
    refunded: 'Given back',
    exchanged: 'Exchanged',
    'let-go': 'Released',
    cancelled: 'Event cancelled',
  },
  money: 'Money',
  ticketsSum: (n: number) => tickets(n),
  total: 'Total',
  paid: 'Paid',
  openSum: 'Still to pay',
  kept: 'Kept',
  included: (name: string) => `${name} included`,
  givenBack: 'Given back',
  dueBackSum: 'Due back',
  tendered: (minor: number, changeMinor: number, currency: string) =>
    `${formatMoney(minor, currency)} given, ${formatMoney(changeMinor, currency)} change`,
  lastFour: (digits: string) => `•••• ${digits}`,
  paymentStatus: {
    pending: 'no answer yet',
    captured: undefined,
    refunded: 'paid back',
    'refund-due': 'due back',
    declined: 'not charged',
  },
  refundDue: 'not paid back yet',
  invoiceOf: (number: string, name: string) => `Invoice ${number} · ${name}`,
  timeline: 'What happened',

  what: {
    sold: 'Sold',
    reserved: 'Reserved',
    invoiced: 'Put on an invoice',
    'payment-begun': 'Card payment started',
    sale: 'Paid',
    'reservation-extended': 'Reservation extended',
    'reservation-let-go': 'Reservation released',
    'reservation-expired': 'Reservation expired and released',
    'card-charged': 'Card charged, next card started',
    'card-replaced': 'Card declined, another card started',
    'payment-not-charged': 'Card not charged: not sold',
    'payment-refund-due': 'Card charged but not sold: money due back',
    'reservation-cancelled': 'Released: the event was cancelled',
    'reservation-lessened': 'One of its events was cancelled',
    'invoice-cancelled': 'Invoice cancelled',
    void: 'Voided',
    refund: 'Refunded',
    'paid-back': 'Paid back',
    exchange: 'Exchanged',
    'card-asked': 'Card payment started for the difference',
    'card-not-charged': 'Card not charged: nothing exchanged',
    'card-refund-due': 'Card charged, nothing exchanged: money due back',
    swap: 'Seat swapped with another order',
    'payment-corrected': 'Payment corrected',
    'tendered-corrected': 'Cash received corrected',
    reprint: 'Tickets printed again',
    'brought-back': 'Recovered after the cluster had lost it',
  } satisfies Record<
    Beginning | Exclude<OrderActionName, 'reservation' | 'invoice-issued'>,
    string
  > as Record<string, string>,
  otherStep: 'Changed',
  detail: {
    tickets,
    money: (minor: number, currency: string, method: PaymentMethod) =>
      `${formatMoney(minor, currency)} ${inMethod[method]}`,
    corrected: (from: string, to: string) => `${from} to ${to}`,
    tendered: (fromMinor: number, toMinor: number, currency: string) =>
      `${formatMoney(fromMinor, currency)} to ${formatMoney(toMinor, currency)}`,
    until: (when: string) => `until ${when}`,
    difference: (minor: number, currency: string) =>
      minor === 0
        ? 'at the same price'
        : minor > 0
          ? `${formatMoney(minor, currency)} more`
          : `${formatMoney(-minor, currency)} less`,
    with: (number: string) => `with ${number}`,
    word: { device: 'as the card terminal showed', supervisor: 'confirmed by a supervisor' } as Record<
      string,
      string
    >,
    approved: (name: string) => `approved by ${name}`,
    reason: (reason: string) => `“${reason}”`,
  },

  // Acts
  actsTitle: 'What can be done',
  ofLaterRelease:
    'A newer version of this application has changed this order. Update this till to work on it.',
  noActs: 'Nothing more can be done with this order.',
  acts: {
    collect: 'Take payment and hand over',
    settle: 'Settle the card payment',
    'paid-back': 'Pay back what is due',
    reprint: 'Print tickets again',
    refund: 'Refund',
    void: 'Void',
    exchange: 'Exchange',
    swap: 'Swap with another order',
    correct: 'Correct the payment method',
    tendered: 'Correct the cash received',
    extend: 'Extend the reservation',
    release: 'Release',
    'cancel-invoice': 'Cancel the invoice',
  } satisfies Record<ActName, string>,
  payInvoice: 'Take payment for the invoice',
  actHints: {
    collect: 'The customer is here to pay.',
    settle: 'The card terminal gave no answer. Say what it did.',
    'paid-back': 'Give the money back now.',
    reprint: 'All or some. The old tickets become invalid.',
    refund: 'All or some tickets, any payment method.',
    void: 'As if it had never been sold.',
    exchange: 'For other seats, another date or an upgrade.',
    swap: 'Two customers swap seats.',
    correct: 'Booked as cash but paid by card, or vice versa.',
    tendered: 'For example, 50 was typed but 20 received.',
    extend: 'Keep the places until a later time.',
    release: 'The places go back on sale.',
    'cancel-invoice': 'It will not be paid: the places go back on sale.',
  } satisfies Record<ActName, string>,
  whyNot: {
    'too-late': (duration: string) => `Only within ${duration} of the sale.`,
    'not-plain': 'Part of it was already given back. Refund the rest.',
    exchanged: 'Its tickets were exchanged. Refund them.',
  },
  minutes: (n: number) => (isOne(n) ? 'one minute' : `${count(n)} minutes`),
  hours: (n: number) => (isOne(n) ? 'one hour' : `${count(n)} hours`),
  leave: 'Not now',
  method: 'Payment method',
  amount: 'Amount',
  amountWrong: (mostMinor: number, currency: string) =>
    `Between ${formatMoney(0, currency)} and ${formatMoney(mostMinor, currency)}.`,
  giftCode: 'Code of the gift card',
  codeMissing: 'Type or scan the code.',
  reference: 'Reference',
  optionally: (name: string) => `${name} (optional)`,
  reason: 'Reason',
  reasonMissing: 'Say how you know.',
  reasonMissingPlain: 'Say why.',
  noneChosen: 'Choose at least one ticket on the left.',
  allOf: (n: number) => `All ${tickets(n)}`,
  cashReceived: 'Cash received',
  tooLittle: (missingMinor: number, currency: string) => `${formatMoney(missingMinor, currency)} short.`,
  until: 'Kept until',
  untilQuick: { hour: 'One more hour', tonight: 'Until an hour before the start', day: 'One more day' },
  feesKept: (minor: number, currency: string) => `Fees of ${formatMoney(minor, currency)} are kept.`,
  voidWay: 'Each payment goes back the way it came:',
  needsYes: 'A supervisor must approve this.',
  paidBackWay: 'To give back:',
  correctTo: (minor: number, currency: string, from: string, to: string) =>
    `${formatMoney(minor, currency)}: book as ${to}, not ${from}`,
  which: 'Which payment',
  reallyReceived: 'Cash actually received',
  typedBefore: (minor: number, changeMinor: number, currency: string) =>
    `${formatMoney(minor, currency)} was typed, so the till showed ${formatMoney(changeMinor, currency)} change.`,
  changeNow: 'Change due',
  takeBack: (minor: number, currency: string) =>
    `If you already gave that change, get ${formatMoney(minor, currency)} of it back.`,
  giveMore: (minor: number, currency: string) =>
    `If you already gave that change, give ${formatMoney(minor, currency)} more.`,
  otherAmount: 'Type the amount received.',
  sameAmount: 'This is the amount typed before: there is nothing to correct.',
  paidLess: (minor: number, currency: string) =>
    `This cash paid ${formatMoney(minor, currency)}, so it cannot have been less.`,
  whatHappened: 'What happened',
  tenderedWhats: {
    'found-change': 'Customer found change',
    mistyped: 'Typing mistake',
    'other-note': 'Another note was given',
    other: 'Something else',
  },
  chooseOne: 'Choose the ticket to swap, on the left.',
  swapOf: 'This ticket',
  swapWith: 'The other order',
  swapHint: 'Type its number or seat and press Enter, or scan its ticket.',
  swapFind: 'Find',
  swapTickets: (number: string) => `Ticket of ${number}`,
  swapNone: (text: string) => `No other order found for “${text}”.`,
  swapSeveral: (n: number) => `${count(n)} orders found. Type the order number.`,
  swapNotTheSame: (number: string, ticketName: string) =>
    `${number} has no ticket of the same kind (${ticketName}) for this event. Exchange the tickets instead.`,
  swapWhy: 'Each keeps its price. Both get a new ticket; the old ones are no longer valid.',
  outcome: 'What did the card terminal do?',
  outcomes: {
    charged: { name: 'It charged the card', hint: 'The order is sold.' },
    'not-charged': { name: 'It did not charge', hint: 'The places go back on sale.' },
    'refund-due': { name: 'It charged, but release the order', hint: 'The money is due back.' },
  },
  collectedOutcomes: {
    'not-charged': { name: 'It did not charge', hint: 'The order is reserved, as before.' },
    'refund-due': { name: 'It charged, but leave it reserved', hint: 'The money is due back.' },
  },
  askedOutcomes: {
    'not-charged': { name: 'It did not charge', hint: 'The order stays as it is.' },
    'refund-due': { name: 'It charged the card', hint: 'Nothing was exchanged: the money is due back.' },
  },
  whoseWord: 'How do you know?',
  words: { device: 'From the card terminal’s display or slip', supervisor: 'I looked it up' },
  reprintWhy:
    'The door then accepts only the new tickets. They are marked as a reprint, and this is recorded.',
  printing: 'The new tickets are printing. The old ones are no longer valid.',
  asPdf: 'The new tickets open as PDF. The old ones are no longer valid.',
  noPrinter: 'This till has no printer',
  noPrinterWhy: 'The new tickets open as PDF instead.',
  printerWaits: 'The printer is not ready',
  printerWaitsWhy: 'The new tickets wait until it prints again. Until then the customer has no valid ticket.',
  confirm: {
    reprint: (n: number) => `Print ${tickets(n)} again`,
    reissue: (n: number) => `New PDF of ${tickets(n)}`,
    refund: (minor: number, currency: string, method: PaymentMethod) =>
      `Give back ${formatMoney(minor, currency)} ${inMethod[method]}`,
    void: (minor: number, currency: string) => `Void, ${formatMoney(minor, currency)} back`,
    collect: (minor: number, currency: string, method: PaymentMethod) =>
      method === 'cash'
        ? `Take ${formatMoney(minor, currency)} in cash`
        : `Take ${formatMoney(minor, currency)}, ${methodWords[method].toLowerCase()}`,
    thenCard: (minor: number, currency: string) => `Card terminal, ${formatMoney(minor, currency)}`,
    correct: (to: string) => `Book as ${to.toLowerCase()}`,
    tendered: (minor: number, currency: string) => `${formatMoney(minor, currency)} was received`,
    swap: 'Swap the seats',
    extend: 'Extend the reservation',
    release: (n: number) => `Release ${tickets(n)}`,
    'cancel-invoice': 'Cancel the invoice',
    settle: 'That is what happened',
    'paid-back': (minor: number, currency: string) => `${formatMoney(minor, currency)} was given back`,
  },
  did: {
    reprint: (n: number) => `${tickets(n)} reissued`,
    refund: (minor: number, currency: string, method: PaymentMethod) =>
      `${formatMoney(minor, currency)} refunded ${inMethod[method]}`,
    void: (number: string) => `${number} is void`,
    collect: (number: string) => `${number} is paid`,
    atCard: (number: string) => `${number} is waiting for the card terminal`,
    correct: (to: string) => `The payment is booked as ${to.toLowerCase()}`,
    tendered: (minor: number, currency: string) => `Cash received is now ${formatMoney(minor, currency)}`,
    swap: (mine: string, theirs: string) => `${mine} swapped with ${theirs}`,
    extend: 'The reservation was extended',
    release: 'The reservation was released',
    'cancel-invoice': 'The invoice was cancelled',
    settle: 'The payment is settled',
    'paid-back': 'The money was paid back',
  },
  rounding: 'Cash rounding',
  handOut: (minor: number, currency: string) => `Give back ${formatMoney(minor, currency)} from the drawer.`,
  toCard: (minor: number, currency: string) => `Refund ${formatMoney(minor, currency)} at the card terminal.`,
  changeDue: (minor: number, currency: string) => `Change due: ${formatMoney(minor, currency)}.`,
  doneBefore: 'The answer was lost, but it went through.',
  part: (minor: number, currency: string, method: PaymentMethod) =>
    `Add ${formatMoney(minor, currency)} ${inMethod[method]}`,
  partsSoFar: 'Paid so far',
  stillOpen: 'Still to pay',
  takePartBack: (name: string) => `Remove ${name}`,
  amountOfPart: (method: PaymentMethod) => `Amount, ${methodWords[method].toLowerCase()}`,
  tooMuch: (mostMinor: number, currency: string) =>
    `Only ${formatMoney(mostMinor, currency)} is still to pay.`,
  noAmount: 'Type an amount, such as 20 or 12.50.',
  checking: 'Checking what happened',
  checkingWhy: 'The answer was lost. It cannot happen twice. Do not hand anything over yet.',
  tries: (n: number) => `try ${count(n)}`,
  notDone: 'It did not go through',
  notDoneWhy: 'This is certain: it can no longer go through. Do not hand anything over, or try again.',
  tidy: 'Dismiss',
}
