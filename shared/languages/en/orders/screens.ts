import type { OrderActionName } from '../../../contract/actions'
import { type MethodName, wordFor } from '../../../orders/method-name'
import { methodWords } from '../common'
import { count, day, formatMoney, isOne, tickets } from '../format'

import { actsText, inMethod } from './acts'

/** Text for the order list and the order page. */
export const ordersText = {
  tickets,
  methods: methodWords,

  // The list
  title: 'Orders',
  search: 'Find an order',
  searchHint: 'Number, name, email or seat (F 9), or scan a ticket',
  clearSearch: 'Clear the search',
  thisTill: 'This till',
  allTills: 'All tills',
  showAll: 'Show all matching orders',
  lastOrders: 'Latest orders',
  found: (n: number, more: boolean) =>
    n === 1 && !more ? '1 order' : `${count(n)}${more ? '+' : ''} orders`,
  hasMore: (n: number) => `Showing the first ${count(n)} orders.`,
  filter: {
    title: 'Filters',
    status: 'Status',
    eventId: 'Performance',
    from: 'Ordered from',
    until: 'Ordered until',
    method: 'Payment method',
    any: 'Any',
    upcoming: 'Today and later',
    past: 'Past',
    statuses: {
      sold: 'Sold',
      reserved: 'Unpaid reservations',
      invoiced: 'Open invoices',
      paying: 'Waiting for payment',
      'refund-due': 'Refund due',
      refunded: 'Fully or partly refunded',
      released: 'Released',
      void: 'Void',
    },
    clear: 'Clear filters',
    noDay: () => `Enter a date like ${day(20, 11)}.`,
    beforeFrom: 'This is before the first day.',
    nothing: 'No orders match these filters',
    nothingHint: 'Change or clear the filters to see more orders.',
  },
  columns: {
    number: 'Number',
    when: 'When',
    status: 'Status',
    event: 'Event and seats',
    buyer: 'Customer',
    seller: 'Sold by',
    total: 'Total',
  },
  noBuyer: 'Walk-up',
  collectedBy: (name: string) => `For collection by ${name}`,
  standing: (areaName: string, n: number) => `${areaName} · ${tickets(n)}`,
  moreEvents: (n: number) => `and ${count(n)} more ${isOne(n) ? 'event' : 'events'}`,
  soldAt: (name: string, terminalId: string) => `${name} · ${terminalId}`,
  returned: (minor: number, currency: string) => `${formatMoney(minor, currency)} refunded`,
  due: (minor: number, currency: string) => `${formatMoney(minor, currency)} refund due`,
  more: 'Show more',
  nothing: (text: string) => `Nothing found for “${text.length > 60 ? `${text.slice(0, 60)}…` : text}”`,
  incomplete:
    'There are too many matches to show every order. Type more of the name, or open the customer’s record.',
  nothingHint:
    'Check the number, or search by seat (Row F 9) or customer name. You can add a year to the name (Okafor 2021).',
  nothingScanned: 'No order has this code. It may be another venue’s ticket, or not a ticket at all.',
  nothingYet: 'Nothing has been sold here yet',
  nothingYetHint:
    'Orders appear here as they are made. You can also search for imported orders and orders from other tills.',
  notSold: {
    free: (place: string) => `${place} is available and has not been sold.`,
    held: (place: string) => `${place} is in a basket and has not been sold yet.`,
    blocked: (place: string) => `${place} is held by the venue and has not been sold.`,
    inQuota: (place: string, agency: string) =>
      `${place} is allocated to ${agency}, which has not reported it as sold yet.`,
  },
  keys: { slash: '/', enter: 'Enter', escape: 'Esc' },

  invoiced: 'Invoiced',
  partlyReturned: 'Partly returned',
  ticketsReturned: 'All tickets returned',
  partly: 'Partly refunded',
  refunded: 'Refunded',
  dueBack: 'Refund due',

  // The page
  back: 'Orders',
  notThere: 'This order does not exist',
  notThereHint: 'The sale may not have gone through. Search by order number or seat.',
  byItself: 'Automatically',
  recoveredByItself: 'Recovered automatically',
  by: (name: string, terminalId: string) => `${name} at ${terminalId}`,
  reservedUntil: (when: string) => `held until ${when}`,
  dueOn: (when: string) => `due ${when}`,
  changedByCustomer: (what: string) => `The customer has just updated this order: ${what}.`,
  changedElsewhere: (what: string, who: string, where: string) =>
    `${who} has just updated this order at ${where}: ${what}.`,
  ticketsTitle: 'Tickets',
  choose: (name: string) => `Select ${name}`,
  chooseAll: 'Select all tickets',
  chosen: (n: number, all: number) => `${count(n)} of ${count(all)} selected`,
  gone: {
    refunded: 'Returned',
    exchanged: 'Exchanged',
    'let-go': 'Released',
    cancelled: 'Event cancelled',
  },
  door: (door: string) => `door ${door}`,
  onPaper: (place: string) => `The customer’s ticket shows ${place}`,
  paper: {
    moved: (place: string) => `The scanned ticket is valid. The seat is now ${place}.`,
    movedFrom: (place: string) =>
      `The ticket shows ${place}, but the performance has moved to a new seating plan.`,
    replaced: 'The scanned ticket has been replaced and is no longer valid.',
    replacedBy: (place: string) => `A new one was printed for ${place}.`,
    replacedByList: (place: string) => `The ticket for ${place} was given a new barcode by an import.`,
    givenUp:
      'The scanned ticket is no longer valid because it was cancelled, returned, exchanged or swapped.',
    outdated: (n: number) => `${tickets(n)} still ${isOne(n) ? 'shows the old seat' : 'show the old seats'}.`,
    outdatedNext:
      'The performance has moved to a new seating plan. Old tickets stay valid until they are reprinted.',
  },
  goods: 'Other items',
  deposit: {
    name: 'Deposit',
    hint: 'Type the amount and press Enter, then take payment.',
    noDonation:
      'You cannot add a donation to a deposit. Add it to the final payment, or take it separately at the counter.',
    stays: 'does not expire',
    wrong: (restMinor: number, currency: string) =>
      `Enter an amount below ${formatMoney(restMinor, currency)}.`,
    did: (minor: number, restMinor: number, currency: string, methods: MethodName[]) =>
      `${formatMoney(minor, currency)} deposit taken (${methods.map(method => wordFor(methodWords, method)).join(', ')}), ${formatMoney(restMinor, currency)} still to pay`,
    dueBack: (minor: number, currency: string) =>
      `The deposit of ${formatMoney(minor, currency)} will need to be refunded.`,
  },
  scanned: 'Scanned',
  complimentary: 'Complimentary',
  goOn: 'Next',
  returnedAndDue: 'Returned: refund due',
  isDueBack: (minor: number, currency: string, method: MethodName | undefined) =>
    `${formatMoney(minor, currency)} to be refunded${method ? ` ${inMethod(method)}` : ''}`,
  chooseWayBack: 'Press Alt+B and choose a refund method.',
  notPaidYet: 'Press Alt+B, then Enter, when you pay the refund.',
  toCardFirst: (minor: number, currency: string) =>
    `Refund ${formatMoney(minor, currency)} on the card terminal first.`,
  note: {
    name: 'Note',
    hint: 'The note is visible at every till and is never printed.',
    save: 'Save the note',
    did: 'Note saved',
  },
  change: {
    thenCosts: 'New total',
    depositBack: (minor: number, currency: string) =>
      `${formatMoney(minor, currency)} of the deposit will need to be refunded.`,
    noneLeft: 'You have selected all the tickets. Release the reservation instead.',
    priceType: 'New price',
    did: (minor: number, restMinor: number, currency: string) =>
      `The reservation now costs ${formatMoney(minor, currency)}${restMinor < minor ? `, ${formatMoney(restMinor, currency)} still to pay` : ''}`,
    depositCounts: (isNow: boolean): string =>
      `The deposit has been put towards the ${isNow ? 'tickets being collected now' : 'tickets to be collected later'}.`,
    paysAll: (n: number) => `This pays for all ${n} tickets, not just the selected ones.`,
    allChosen:
      'You have selected all the tickets. Select fewer, or press Alt+T to take payment for all of them.',
    depositTooLarge:
      'The deposit is more than the cost of either part of the order. Select more or fewer tickets.',
    splitWhy: 'The reservation will be split in two, both under the same name.',
    later: (n: number) => `${tickets(n)} later`,
    takeNow: (n: number) => `Take payment for ${tickets(n)}`,
    didSplit: (n: number) => `${tickets(n)} ${isOne(n) ? 'stays' : 'stay'} reserved`,
    splitFrom: (number: string) => `split from ${number}`,
  },
  money: 'Payments',
  ticketsSum: (n: number) => tickets(n),
  total: 'Total',
  openSum: 'Still to pay',
  kept: 'Retained',
  included: (name: string) => `${name} included`,
  leftAsDonation: 'Donated',
  givenBack: 'Refunded',
  unbooked: 'Entry reversed',
  dueBackSum: 'Refund due',
  tendered: (minor: number, changeMinor: number, currency: string) =>
    `${formatMoney(minor, currency)} received, ${formatMoney(changeMinor, currency)} change`,
  lastFour: (digits: string) => `•••• ${digits}`,
  paymentStatus: {
    pending: 'pending',
    captured: undefined,
    refunded: 'refunded',
    'refund-due': 'refund due',
    declined: 'not charged',
  },
  refundDue: 'not yet refunded',
  stripe: {
    online: 'Stripe, online',
    reader: 'Stripe reader',
    simulation: 'simulation',
    onItsWay: 'on its way',
    funds: 'waiting for funds in the Stripe balance',
    failed: 'failed',
    cameBack: 'Failed refund, returned by Stripe',
    dueAgain: (sum: string) => `The card refund of ${sum} failed.`,
    payAgain: 'It is due again. Send it to the card once more, or refund it by another method.',
    disputed: (sum: string) => `The customer has disputed the card payment of ${sum}.`,
    refunded: (sum: string) => `The card payment of ${sum} has a refund that was made in Stripe’s dashboard.`,
    returned: (sum: string) => `${sum} has gone back to the card.`,
    respondBy: (when: string) => `Respond in Stripe’s dashboard by ${when}.`,
    frozen: 'The tills will not send a refund for this payment.',
    back: {
      ready: (sum: string) =>
        `${sum} goes back to the card through Stripe. You do not need the card or a card terminal.`,
      'needs-card': (sum: string) =>
        `${sum} was paid by Interac. To refund it to the card, the customer must present that card at a Stripe reader.`,
      frozen: (sum: string) =>
        `No money is sent for ${sum}, because the payment was disputed or refunded in Stripe’s dashboard.`,
    },
  },
  invoiceOf: (number: string, name: string) => `Invoice ${number} · ${name}`,
  timeline: 'History',

  what: {
    sold: 'Sold',
    reserved: 'Reserved',
    invoiced: 'Invoiced',
    begun: 'Sale started',
    imported: 'Ordered',
    'changed-by-file': 'Changed by an import',
    'cancelled-by-file': 'Cancelled by an import',
    'payment-begun': 'Card payment started',
    sale: 'Paid',
    deposit: 'Deposit paid',
    'reservation-extended': 'Reservation expiry changed',
    'reservation-changed': 'Reservation changed',
    'reservation-split': 'Reservation split',
    'note-set': 'Note changed',
    'reservation-let-go': 'Reservation released',
    'reservation-expired': 'Reservation expired and released',
    'card-charged': 'Card charged, next card payment started',
    'card-replaced': 'Card not charged, another card tried',
    'payment-not-charged': 'Card not charged, sale not completed',
    'payment-refund-due': 'Card charged but sale not completed: refund due',
    'reservation-cancelled': 'Released because the performance was cancelled',
    'reservation-lessened': 'A performance in this order was cancelled',
    'invoice-cancelled': 'Invoice cancelled',
    void: 'Voided',
    refund: 'Refunded',
    'paid-back': 'Refund paid',
    'credit-returned': 'Gift card credit returned',
    'refund-failed': 'Card refund failed',
    'payment-noted': 'Payment updated by Stripe',
    exchange: 'Exchanged',
    'card-asked': 'Card payment started for the difference',
    'card-not-charged': 'Card not charged, exchange not completed',
    'card-refund-due': 'Card charged but exchange not completed: refund due',
    swap: 'Seat swapped with another order',
    'payment-corrected': 'Payment corrected',
    'tendered-corrected': 'Cash received corrected',
    reprint: 'Tickets reprinted',
    'seats-moved': 'Seats moved to a new seating plan',
    'brought-back': 'Missing order recovered',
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
    money: (minor: number, currency: string, method: MethodName) =>
      `${formatMoney(minor, currency)} ${inMethod(method)}`,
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
    gaveBack: (what: string) => `Returned: ${what}`,
    got: (what: string) => `Received: ${what}`,
    moved: (from: string, to: string) => `${from} → ${to}`,
    with: (number: string) => `with ${number}`,
    word: {
      device: 'as shown on the card terminal',
      supervisor: 'confirmed by a supervisor',
      stripe: 'confirmed by Stripe',
    } as Record<string, string>,
    added: (n: number) => `${tickets(n)} added`,
    byFile: { buyer: 'customer changed', barcode: 'new barcode', paid: 'now paid', unpaid: 'now unpaid' },
    afterDeclined: 'replacing a card payment that failed',
    alone: (reason: string) => `without a supervisor: “${reason}”`,
    approved: (name: string) => `approved by ${name}`,
    reason: (reason: string) => `“${reason}”`,
    hadNoPlace: 'No seat was available for the manual ticket',
    eventPostponed: 'The performance was postponed',
    eventCancelled: 'The performance was cancelled',
  },

  // Actions
  ...actsText,
}
