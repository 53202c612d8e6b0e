import { commonText } from '../common'
import { count, formatMoney, isOne, seats, tickets } from '../format'
import { cashText } from '../forms'

/** The strings of the counter. They include key names, since key caps differ by language. */
export const counterText = {
  tickets,
  seats,
  left: commonText.placesLeft,

  // Events
  events: 'Events',
  searchEvents: 'Search events',
  clearSearch: 'Clear the search',
  all: 'All',
  hasSeats: 'Has seats',
  standing: { 'sold-out': 'Sold out', closed: 'Closed', cancelled: 'Cancelled' },
  noEventFound: (text: string) => `No event matches “${text}”. Try fewer letters.`,
  noEventWithSeats: 'No event has seats left.',
  nothingOnSale: 'Nothing is on sale yet.',

  // The event in the middle
  loading: commonText.loading,
  chooseEvent: 'Choose an event on the left',
  chooseEventHint: 'Type / to search, arrows to move, Enter to open.',
  eventGone: 'This event is no longer available',
  eventGoneHint: 'It has just ended or been removed. Choose another one.',
  eventStatus: {
    draft: 'Not on sale yet',
    closed: 'Closed',
    cancelled: 'Cancelled',
    archived: 'Closed',
    other: 'Not on sale at this till: update it',
  },
  until: (end: string) => `until ${end}`,
  doors: (time: string) => `doors ${time}`,
  sold: (n: number, capacity: number) => `${count(n)} of ${count(capacity)} sold`,
  asOf: (time: string) => `as of ${time}`,

  // Ticket types
  ticketTypes: 'Ticket types',
  chooseRow: 'choose a row',
  placesInAll: (capacity: number) => `${count(capacity)} places`,
  ofLeft: (capacity: number) => `of ${count(capacity)} left`,
  whyNot: {
    cancelled: 'Cancelled',
    closed: 'Closed',
    'not-yet': 'Not on sale yet',
    ended: 'Sale has ended',
  },
  saleEnded: (day: string, time: string) => `Sale ended ${day}, ${time}`,
  saleBegins: (day: string, time: string) => `On sale from ${day}, ${time}`,
  oneMore: (name: string) => `${name}: one more`,
  oneLess: (name: string) => `${name}: one fewer`,
  morePrices: (n: number) => `${count(n)} more`,
  perOrder: (n: number) => `at most ${count(n)} per order`,

  // Seats
  goToRow: 'Go to row',
  offer: (ticketName: string, priceName: string, price: string) => `${ticketName}, ${priceName} ${price}`,
  seatLook: {
    free: 'Free',
    ours: 'In this basket',
    asked: 'Put aside at this till, or one moment',
    heldBy: (terminalId: string) => `Held by ${terminalId}`,
    heldHere: 'Held in another window of this till',
    other: 'Held by another till',
    blocked: 'Blocked by the house',
    sold: 'Sold',
    reserved: 'Reserved',
    overdue: 'Reserved, and its time is over: a click releases it',
    unknown: 'Not known yet: its sale is being checked',
    notOnSale: 'Not on sale',
  },
  /** The kinds of block. The house's own reason is appended. */
  blockKind: {
    house: 'Blocked by the house',
    kill: 'Blocked permanently',
    press: 'Blocked for the press',
    companion: 'Blocked for a companion',
    technical: 'Blocked for technical reasons',
    artist: 'Held for the artists',
    access: 'Held for guests with access needs',
    quota: 'Held for another seller',
    withdrawn: 'Withdrawn',
    other: 'Blocked',
  },
  blockedFor: (kind: string, reason: string) => (reason === '' ? kind : `${kind}: ${reason}`),
  seatKind: {
    seat: undefined,
    other: 'Special seat',
    wheelchair: 'Wheelchair place',
    companion: 'Companion seat',
    'restricted-view': 'Restricted view',
  },
  legend: 'Legend',
  legendEntries: {
    ours: 'This basket',
    asked: 'Put aside',
    other: 'Other till',
    blocked: 'Blocked',
    overdue: 'Not picked up',
    gone: 'Sold',
    wheelchair: 'Wheelchair',
    unknown: 'Not known yet',
  },
  zones: 'Price zones',
  nameAndPrice: (name: string, price: string) => `${name} · ${price}`,

  // Keys
  keys: { enter: 'Enter', delete: 'Del', escape: 'Esc', shift: 'Shift', slash: '/', up: '↑', down: '↓' },
  keyGroups: {
    sell: 'Selling',
    places: 'Events and places',
    basket: 'Basket',
    tender: 'Payment and paper',
    everywhere: 'Everywhere',
  },
  /** What each command of the table of keys does. */
  commands: {
    price: 'Add one at this price',
    takeAway: 'Remove one',
    morePrices: 'Price types beyond F8',
    type: 'Number of tickets before a price key, cash before Enter',
    erase: 'Delete the last digit',
    confirm: 'Sell for exact cash, or for the amount typed',
    back: 'One step back: digits, message, basket',
    search: 'Search events',
    move: 'Choose a ticket type, or move between seats',
    offer: 'Another ticket type or price zone',
    next: 'The next performance, when this one has begun',
    best: 'Best seats, as many as typed; again: the next best',
    bestBefore: 'Back to the seats offered before',
    accessible: 'One wheelchair place, the others next to it',
    other: 'The second, third or fourth offer of a message',
    zoom: 'Zoom the map in, out, or to the seat',
    line: 'Choose a seat in the basket; a price key changes its price',
    dropLine: 'Release the chosen seat',
    palette: 'Find an event, an order, a customer or an action',
    keys: 'Show all keys',
    extend: 'Give the basket its full time again',
    voucher: 'Discount or voucher code',
    reprice: 'Another price, or free, with a reason',
    putAside: 'Put the basket aside under a name',
    recall: 'Recall a basket that was put aside',
    card: 'Card',
    split: 'Split: cash, card and gift card',
    gift: 'Gift card',
    reserve: 'Reserve, pay later',
    invoice: 'Invoice',
    undo: 'Undo the last sale',
    lastOrder: 'Correct the cash of the last sale',
    printAgain: 'Print what did not come out',
    document: 'The last sale’s tickets as PDF',
    receipt: 'The last sale’s receipt as PDF',
    ticketLanguage: 'Tickets in another language',
  },
  priceTypes: 'Price types',
  otherPrices: 'Other price types',
  times: (typed: string) => `${typed} ×`,
  addsSoMany: 'adds so many at its price',
  noPrice: 'none',
  free: 'free',
  addsOne: (priceName: string, ticketName: string) => `adds one ${priceName}, ${ticketName}`,
  holdsBest: (priceName: string, zoneName: string) => `holds the best seat in ${zoneName}, ${priceName}`,
  orClickSeats: 'or click seats',
  /** A performance that has begun. */
  begun: {
    since: (time: string, minutes: number) =>
      minutes < 90 ? `Began at ${time}, ${minutes} min ago.` : `Began at ${time}.`,
    allTheSame: 'The price keys still sell it.',
    key: 'N',
    next: (name: string | undefined, when: string) => (name ? `${name}, ${when}` : `Next: ${when}`),
  },
  soldOutHint: 'Sold out. Offer another date or another event.',
  cardFirst: 'Finish the card payment first, on the right.',
  retypes: 'changes its price',
  givesBack: 'releases it',
  retype: (place: string, priceName: string) => `${place} is ${priceName}: change its price`,
  allKeys: 'all keys',
  bestTogether: (n: number, where: string) =>
    isOne(n) ? `Best seat: ${where}` : `Best ${count(n)}: ${where}`,
  inPatches: (n: number, patches: number) => `${seats(n)} in ${count(patches)} separate groups`,
  inRows: (n: number, rows: string) => `${seats(n)} together: rows ${rows}`,
  foldedSeats: (priceName: string, rows: string) =>
    `${priceName}, ${/[–,]/.test(rows) ? 'rows' : 'row'} ${rows}`,
  pieceOf: (row: string, labels: string) => `Row ${row}, ${labels}`,
  whyThese: 'Why these seats',
  bestSeats: 'Best seats',
  theBest: 'the best',
  seatsTogether: 'Seats together',
  ofThemWheelchairs: 'Including wheelchair places',
  notAsMany: (zoneName: string) =>
    `${zoneName} does not have that many free. Take fewer, or choose another zone.`,
  /** The reasons given by the best-seats rule. The row and the distance are shown separately. */
  reasons: {
    'side-by-side': 'All side by side',
    split: 'Not enough free side by side',
    'good-row': 'A good row',
    central: 'In the middle',
    'takes-a-lone-seat': 'Fills a single empty seat',
    'leaves-a-lone-seat': 'Leaves a single seat beside it',
    'restricted-view': 'Restricted view',
    'companion-beside': 'Companion next to it',
  },
  strandsNobody: 'Leaves no single seats',
  fromCentre: (n: number) =>
    n < 0.75
      ? 'On the centre line'
      : n < 1.5
        ? 'One seat from the centre'
        : `${count(Math.round(n))} seats from the centre`,
  sellsForCash: (totalMinor: number, currency: string) =>
    `sells for exact cash, ${formatMoney(totalMinor, currency)}`,
  takesCash: (tenderedMinor: number, changeMinor: number, currency: string) =>
    `takes ${formatMoney(tenderedMinor, currency, 'short')}, ${formatMoney(changeMinor, currency)} back`,
  missing: (missingMinor: number, currency: string) => `${formatMoney(missingMinor, currency)} short`,
  takesAway: 'removes one',
  takesSeat: 'takes the seat, or releases it',
  backToSelling: 'back to selling',
  moneyIsBack: 'the money is given back',
  dismiss: 'Dismiss',

  // Basket
  basket: 'Basket',
  emptyBasket: 'Nothing chosen yet',
  emptyBasketHint: 'Press a price key, F1 to F8, or choose places.',
  notHeld: 'nothing held until Enter',
  priceIsNow: (now: string, told: string, priceName: string) => `Now ${now}, was ${told} · ${priceName}`,
  pricedEach: (priceName: string, price: string) => `${priceName} · ${price} each`,
  timeLeft: 'Time left to pay',
  holdEndsSoon: 'Hold is about to end',
  remove: (name: string) => `Remove ${name}`,
  releaseAll: 'Release all',
  clearAll: 'Clear all',

  // Tender
  tender: 'Tender',
  total: 'Total',
  exact: cashText.exact,
  back: cashText.back,
  received: 'Cash received',
  cashExact: 'Cash, exact',
  cash: 'Cash',
  selling: 'Selling',
  holding: 'Holding',
  locked: {
    stopped: 'Selling is stopped',
    starting: 'Starting',
    'not-connected': 'Not connected',
    checking: 'Checking the last sale',
    'give-back': 'Finish the last sale first',
    empty: 'Nothing to pay',
  },
  since: (time: string) => `since ${time}`,

  // After the sale
  lastSale: 'Last sale',
  changeDue: 'Change due, last sale',
  noChangeDue: 'Last sale, exact cash',
  foundSold: 'It was sold: change due',
  foundSoldExact: 'It was sold, exact cash',
  /** For a sale not paid entirely in cash. */
  foundPaid: 'It was sold and paid',
  noChangeToGive: 'No change',
  paid: (tenderedMinor: number, currency: string) => `paid ${formatMoney(tenderedMinor, currency, 'short')}`,

  // A lost answer
  checkingTitle: 'Checking what happened to the last sale',
  checkingWhy: 'The answer was lost. The sale cannot be made twice.',
  checkingSteps: { sent: 'Sent from this till', waiting: 'Waiting for the answer' },
  tries: (n: number) => `try ${count(n)}`,
  nextTry: (n: number, seconds: number) => `try ${count(n)}, next in ${seconds} s`,
  keepMoney: 'Keep the money and ask the customer to wait.',
  keepMoneyWhy: (tenderedMinor: number, currency: string) =>
    `If it was sold, the change appears here. If not, you are told here to give back ${formatMoney(tenderedMinor, currency)}.`,
  notSoldTitle: 'The last sale did not go through',
  notSoldWhy: 'This is certain: it can no longer go through.',
  giveBack: (tenderedMinor: number, currency: string) => `Give back ${formatMoney(tenderedMinor, currency)}`,
  orSellAgain: 'Or keep it and sell again: the basket is still there.',
  sellAgain: 'Sell again',
  moneyReturned: 'Money given back',

  // Notices
  notice: 'Notice',
  noSeatsBefore: { what: 'These are the first seats that were offered.', next: 'B offers the next ones.' },
  noSuchPrice: (ticketName: string, priceName: string) => ({
    what: `${ticketName} has no price for ${priceName}.`,
    next: 'Choose another price or ticket.',
  }),
  keysForgotten: {
    what: 'The last keys did nothing: they came before the answer.',
    next: 'Look at the basket, then press them again.',
    /** Appended to another message. */
    besides: 'Keys pressed since then did nothing.',
  },
  atMost: (n: number) => ({
    what: `One sale can have at most ${tickets(n)}.`,
    next: 'Sell these first, then the rest.',
  }),
  /** Digits before a price key. */
  counts: {
    none: {
      what: 'No tickets were added: 0 is no number of tickets.',
      next: 'Type 1 or more, then the price.',
    },
    ask: (n: number, priceName: string) => ({
      what: `${count(n)} × ${priceName}?`,
      next: 'Or is it the cash?',
    }),
    one: (priceName: string, cash: string) => `1 × ${priceName}, ${cash} cash`,
    all: (n: number, priceName: string) => `${count(n)} × ${priceName}`,
  },
  synced: (seconds: number) => `Last updated ${seconds} s ago.`,
  syncedBefore: (time: string) => `Last updated at ${time}.`,
  staleWhy: 'Places may have changed since; nothing can be held.',
}
