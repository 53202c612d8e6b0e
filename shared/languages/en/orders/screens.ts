import type { OrderActionName } from '../../../contract/actions'
import type { PaymentMethod } from '../../../orders/order'
import { methodWords } from '../common'
import { count, formatMoney, isOne, tickets } from '../format'

import { actsText, inMethod } from './acts'

/** The strings of the list of orders and of an order's page. */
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
    buyer: 'Customer',
    seller: 'Sold by',
    total: 'Total',
  },
  noBuyer: 'Walk-up',
  standing: (areaName: string, n: number) => `${areaName} · ${tickets(n)}`,
  moreEvents: (n: number) => `and ${count(n)} more ${isOne(n) ? 'event' : 'events'}`,
  soldAt: (name: string, terminalId: string) => `${name} · ${terminalId}`,
  returned: (minor: number, currency: string) => `${formatMoney(minor, currency)} back`,
  due: (minor: number, currency: string) => `${formatMoney(minor, currency)} due back`,
  more: 'Show more',
  nothing: (text: string) => `Nothing found for “${text.length > 60 ? `${text.slice(0, 60)}…` : text}”`,
  incomplete: 'Too many match, so some orders are left out. Type more of the name, or open the customer.',
  nothingHint:
    'Check the number, or try a seat (Row F 9) or the customer’s name, also with a year (Okafor 2021).',
  nothingScanned: 'No order has this code. It may be another venue’s ticket, or not a ticket at all.',
  nothingYet: 'Nothing has been sold here yet',
  nothingYetHint:
    'Orders appear here as they are made. The search also finds those of other tills, and imported ones.',
  notSold: {
    free: (place: string) => `${place} is free: nobody has it.`,
    held: (place: string) => `${place} is in a basket right now, not sold.`,
    blocked: (place: string) => `${place} is held by the house, not sold.`,
    inQuota: (place: string, agency: string) =>
      `${place} is in the quota of ${agency}. No list has reported it as sold yet.`,
  },
  keys: { slash: '/', enter: 'Enter', escape: 'Esc' },

  invoiced: 'On invoice',
  partlyReturned: 'Partly returned',
  ticketsReturned: 'All tickets returned',
  partly: 'Partly refunded',
  refunded: 'Refunded',
  dueBack: 'Money due back',

  // The page
  back: 'Orders',
  notThere: 'This order does not exist',
  notThereHint: 'The sale may not have gone through. Search by order number or seat.',
  byItself: 'Automatically',
  recoveredByItself: 'Recovered automatically',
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
    refunded: 'Returned',
    exchanged: 'Exchanged',
    'let-go': 'Released',
    cancelled: 'Event cancelled',
  },
  door: (door: string) => `door ${door}`,
  onPaper: (place: string) => `The guest’s ticket says ${place}`,
  paper: {
    moved: (place: string) => `The scanned ticket is valid. The seat is now ${place}.`,
    movedFrom: (place: string) => `It says ${place}, but the performance has moved to a new plan.`,
    replaced: 'The scanned ticket was replaced, and is no longer valid.',
    replacedBy: (place: string) => `A new one was printed for ${place}.`,
    replacedByList: (place: string) => `An imported list gave the ticket for ${place} a new barcode.`,
    givenUp: 'The scanned ticket is no longer valid: it was cancelled, given back, exchanged or swapped.',
    outdated: (n: number) => `${tickets(n)} still ${isOne(n) ? 'shows the old seat' : 'show the old seats'}.`,
    outdatedNext:
      'The performance has moved to a new plan. An old ticket stays valid until it is printed again.',
  },
  goods: 'Beside the tickets',
  deposit: {
    name: 'Deposit',
    hint: 'Type its amount and Enter, then take the money.',
    noDonation: 'A deposit takes no donation. Add it to the last payment, or sell it at the counter.',
    stays: 'does not expire',
    wrong: (restMinor: number, currency: string) => `Type a sum below ${formatMoney(restMinor, currency)}.`,
    did: (minor: number, restMinor: number, currency: string, methods: PaymentMethod[]) =>
      `${formatMoney(minor, currency)} deposit taken (${methods.map(method => methodWords[method]).join(', ')}), ${formatMoney(restMinor, currency)} still to pay`,
    dueBack: (minor: number, currency: string) =>
      `The deposit of ${formatMoney(minor, currency)} is then due back.`,
  },
  scanned: 'In your hand',
  goOn: 'Next',
  returnedAndDue: 'Returned: money due back',
  isDueBack: (minor: number, currency: string, method: PaymentMethod | undefined) =>
    `${formatMoney(minor, currency)} due back${method ? ` ${inMethod[method]}` : ''}`,
  chooseWayBack: 'Press Alt+B, and choose how it goes back.',
  notPaidYet: 'Press Alt+B and Enter when you hand it over.',
  toCardFirst: (minor: number, currency: string) =>
    `Refund ${formatMoney(minor, currency)} at the card terminal first.`,
  note: {
    name: 'Note',
    hint: 'For all tills. It is printed nowhere.',
    save: 'Save the note',
    did: 'The note is saved',
  },
  change: {
    thenCosts: 'It then costs',
    depositBack: (minor: number, currency: string) =>
      `${formatMoney(minor, currency)} of the deposit is then due back.`,
    noneLeft: 'These are all its tickets. Release the reservation instead.',
    priceType: 'New price',
    did: (minor: number, restMinor: number, currency: string) =>
      `The reservation now costs ${formatMoney(minor, currency)}${restMinor < minor ? `, ${formatMoney(restMinor, currency)} still to pay` : ''}`,
    depositCounts: (isNow: boolean): string =>
      `The deposit has been taken off the ${isNow ? 'tickets that are collected now' : 'later tickets'}.`,
    paysAll: (n: number) => `This pays for all ${n} tickets, not only for the chosen ones.`,
    allChosen: 'These are all of its tickets. Choose fewer, or press Alt+T to take the money for all.',
    depositTooLarge: 'The deposit is more than either part costs. Choose more tickets, or fewer.',
    splitWhy: 'The reservation becomes two, under the same name.',
    later: (n: number) => `${tickets(n)} later`,
    takeNow: (n: number) => `Go on to pay ${tickets(n)}`,
    didSplit: (n: number) => `${tickets(n)} ${isOne(n) ? 'stays' : 'stay'} reserved`,
    splitFrom: (number: string) => `was part of ${number}`,
  },
  money: 'Money',
  ticketsSum: (n: number) => tickets(n),
  total: 'Total',
  paid: 'Paid',
  openSum: 'Still to pay',
  kept: 'Kept',
  included: (name: string) => `${name} included`,
  leftAsDonation: 'Left as a donation',
  givenBack: 'Given back',
  unbooked: 'Booking undone',
  dueBackSum: 'Due back',
  tendered: (minor: number, changeMinor: number, currency: string) =>
    `${formatMoney(minor, currency)} given, ${formatMoney(changeMinor, currency)} change`,
  lastFour: (digits: string) => `•••• ${digits}`,
  paymentStatus: {
    pending: 'still open',
    captured: undefined,
    refunded: 'paid back',
    'refund-due': 'due back',
    declined: 'not charged',
  },
  refundDue: 'not paid back yet',
  invoiceOf: (number: string, name: string) => `Invoice ${number} · ${name}`,
  timeline: 'History',

  what: {
    sold: 'Sold',
    reserved: 'Reserved',
    invoiced: 'Put on an invoice',
    begun: 'Sale begun',
    imported: 'Ordered',
    'changed-by-file': 'Changed by an imported list',
    'cancelled-by-file': 'Cancelled by an imported list',
    'payment-begun': 'Card payment started',
    sale: 'Paid',
    deposit: 'Deposit paid',
    'reservation-extended': 'Reservation’s end changed',
    'reservation-changed': 'Reservation changed',
    'reservation-split': 'Some tickets became a reservation of their own',
    'note-set': 'Note changed',
    'reservation-let-go': 'Reservation released',
    'reservation-expired': 'Reservation expired and released',
    'card-charged': 'Card charged, next card started',
    'card-replaced': 'Card not charged, another card started',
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
    'seats-moved': 'Moved with the performance to a new plan',
    'brought-back': 'Recovered after it had gone missing',
  } satisfies Record<
    | 'sold'
    | 'reserved'
    | 'invoiced'
    | 'begun'
    | 'imported'
    | 'changed-by-file'
    | 'cancelled-by-file'
    | Exclude<OrderActionName, 'reservation' | 'invoice-issued'>,
    string
  > as Record<string, string>,
  cancelledByFile: 'Cancelled',
  otherStep: 'Changed',
  detail: {
    tickets,
    money: (minor: number, currency: string, method: PaymentMethod) =>
      `${formatMoney(minor, currency)} ${inMethod[method]}`,
    now: (n: number, minor: number, currency: string) =>
      `now ${tickets(n)} for ${formatMoney(minor, currency)}`,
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
    gaveBack: (what: string) => `Gave back: ${what}`,
    got: (what: string) => `Got: ${what}`,
    moved: (from: string, to: string) => `${from} → ${to}`,
    with: (number: string) => `with ${number}`,
    word: { device: 'as the card terminal showed', supervisor: 'confirmed by a supervisor' } as Record<
      string,
      string
    >,
    added: (n: number) => `${tickets(n)} added`,
    byFile: { buyer: 'another buyer', barcode: 'a new barcode', paid: 'now paid', unpaid: 'now unpaid' },
    afterDeclined: 'instead of a card that was not charged',
    alone: (reason: string) => `without a supervisor: “${reason}”`,
    approved: (name: string) => `approved by ${name}`,
    reason: (reason: string) => `“${reason}”`,
    hadNoPlace: 'The blank had no place',
    eventPostponed: 'The event’s start was moved',
    eventCancelled: 'The event was cancelled',
  },

  // Acts
  ...actsText,
}
