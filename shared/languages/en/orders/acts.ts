import { type MethodName, wordFor } from '../../../orders/method-name'
import type { BuiltInMethod } from '../../../orders/order'
import { methodWords } from '../common'
import { count, formatMoney, isOne, tickets } from '../format'

const inBuiltIn: Record<BuiltInMethod, string> = {
  cash: 'in cash',
  card: 'by card',
  voucher: 'as a voucher',
  gift: 'by gift card',
  invoice: 'by invoice',
  donation: 'as a donation',
  transfer: 'by transfer',
  before: 'in the previous system',
  agency: 'through the agency',
  other: 'by another method',
}
export const inMethod = (method: MethodName) => wordFor(inBuiltIn, method, 'by ')

/** Text for the actions on the order page and their forms. */
export const actsText = {
  actsTitle: 'Actions',
  moreActs: 'More actions',
  ofLaterRelease:
    'This order was changed by a newer version of the application. Update this till to work on it.',
  noActs: 'No actions are available for this order.',
  acts: {
    'money-back': 'Pay refund',
    'other-date': 'Another date',
    'gift-card': 'Refund to a gift card',
    'return-credit': 'Return gift card credit',
    'give-up': 'Cannot attend the new date',
    collect: 'Take payment and hand over',
    part: 'Collect some now',
    fewer: 'Remove tickets',
    more: 'Add tickets',
    price: 'Change the price',
    seats: 'Change seats',
    note: 'Add a note',
    deposit: 'Take a deposit',
    settle: 'Resolve the card payment',
    'paid-back': 'Pay the refund due',
    reprint: 'Reprint tickets',
    refund: 'Refund',
    void: 'Void',
    exchange: 'Exchange',
    swap: 'Swap with another order',
    correct: 'Correct the payment method',
    tendered: 'Correct the cash received',
    extend: 'Extend the reservation',
    release: 'Release',
    'cancel-invoice': 'Cancel the invoice',
  },
  credit: {
    issue: (minor: number, currency: string) => `Issue a gift card for ${formatMoney(minor, currency)}`,
    insteadOfMoney: 'The customer gets a new gift card instead of money.',
    includes: (minor: number, currency: string) =>
      `It includes ${formatMoney(minor, currency)} from the gift card that paid for this order, which loses that credit.`,
    becomesDue: 'The unspent credit leaves the gift card, and becomes a refund due:',
    takeBack: (minor: number, currency: string) => `Return ${formatMoney(minor, currency)} of credit`,
    did: (minor: number, currency: string) => `${formatMoney(minor, currency)} of gift card credit returned`,
    takenBack: 'Credit returned',
    needsFormatVersion:
      'This is unavailable until an admin enables new features under Cluster → Tills and updates.',
  },
  payInvoice: 'Take payment for the invoice',
  giveAPlace: 'Assign a seat',
  placeOrMoney: 'Offer a seat or refund',
  payOtherWay: 'Refund by another method',
  actHints: {
    'money-back': 'No PIN is needed for the original payment method.',
    'other-date': 'Similar seats at no extra cost.',
    'gift-card': 'The customer takes credit instead of money.',
    'return-credit': 'Unspent credit goes back to the original payment method.',
    'give-up': 'The ticket price and fees become due for refund.',
    collect: 'The customer is here to pay.',
    part: 'The other tickets stay reserved.',
    fewer: 'The selected tickets go back on sale.',
    more: 'Choose them at the counter.',
    price: 'For example, a child instead of an adult.',
    seats: 'Choose different seats or another date.',
    note: 'Staff see it when they open this order.',
    deposit: 'The customer pays the balance later.',
    settle: 'The card payment is still pending. Record the result.',
    'paid-back': 'Refund the customer now.',
    reprint: 'The old tickets will no longer be valid.',
    refund: 'Refund all or part of the order.',
    void: 'Reverses the whole sale. The refund counts today.',
    exchange: 'Change the seats or date, or upgrade.',
    swap: 'Two customers swap seats.',
    correct: 'Recorded as cash but paid by card, for example.',
    tendered: 'For example, you entered 50 but received 20.',
    extend: 'Hold the seats for longer.',
    release: 'Cancels the whole reservation.',
    'cancel-invoice': 'The seats go back on sale.',
  },
  whyNot: {
    'too-late': (duration: string) => `Only available within ${duration} of the sale.`,
    'due-first': 'Pay the outstanding refund first.',
    'only-whole': 'The deposit is too large to split the order. Hand over all the tickets together.',
    over: 'The performance has ended.',
    'not-plain': 'Part of this order has been returned. Refund the rest instead.',
    exchanged: 'These tickets have been exchanged. Refund them instead.',
  },
  minutes: (n: number) => (isOne(n) ? 'one minute' : `${count(n)} minutes`),
  hours: (n: number) => (isOne(n) ? 'one hour' : `${count(n)} hours`),
  leave: 'Not now',
  method: 'Payment method',
  amount: 'Amount',
  amountWrong: (mostMinor: number, currency: string) =>
    `Enter an amount between ${formatMoney(0, currency)} and ${formatMoney(mostMinor, currency)}.`,
  giftCode: 'Gift card code',
  codeMissing: 'Type or scan the code.',
  reference: 'Reference',
  retiredMethod: 'Retired, but still used for refunds',
  dueWithoutReference: 'Without a reference, the refund stays due until you confirm it.',
  correctMethod: 'Correct method',
  referenceByHand:
    'Enter a reference only if you made the refund manually. Otherwise the till sends the refund to the card terminal.',
  optionally: (name: string) => `${name} (optional)`,
  reason: 'Reason',
  reasonMissing: 'Explain how you checked.',
  reasonMissingPlain: 'Enter a reason.',
  noneChosen: 'Tick the tickets on the left, or press their number keys.',
  nothingChosen: 'Select the items to refund on the left.',
  allButDonation: 'All except the donation',
  wholeCard: 'The season card is replaced for all of its dates.',
  everything: 'Everything',
  allOf: (n: number) => `All ${tickets(n)}`,
  until: 'Reserved until',
  untilQuick: { hour: 'One more hour', tonight: 'Until an hour before the start', day: 'One more day' },
  isOver: (performance: string) => `${performance} has ended.`,
  areOver: (performances: number) => `${performances} of this order’s performances have ended.`,
  soldByAgency: (agency: string) =>
    `${agency} took the payment for this order. If ${agency} is refunding the customer, choose “Agency”. You pay nothing out, and the refund is deducted from what the agency owes the venue.`,
  partlyByAgency: (agency: string, restMinor: number, currency: string) =>
    `${agency} took only part of the payment. If ${agency} is refunding the customer, choose “Agency”. Its share is deducted from what it owes the venue, and you refund ${restMinor > 0 ? `the remaining ${formatMoney(restMinor, currency)}` : 'any remainder'} yourself.`,
  insteadOf: (seat: string) => `instead of ${seat}`,
  allDatesOf: (seat: string) => `All dates: ${seat}`,
  dateByDate: 'Season ticket seats are changed one date at a time. Select the tickets for one date.',
  restKept: (minor: number, currency: string) =>
    `The remaining ${formatMoney(minor, currency)} is kept as ticket revenue.`,
  exempt: (certificate: string) => `Tax exempt, certificate ${certificate}`,
  taxRefunded: (minor: number, currency: string) => `Includes ${formatMoney(minor, currency)} of tax.`,
  feesKept: (minor: number, currency: string) => `Fees of ${formatMoney(minor, currency)} are not refunded.`,
  asPaid: 'Original method',
  packageBroken: (minor: number, currency: string) =>
    `The season ticket will have fewer dates than the package requires.${minor > 0 ? ` The remaining dates still cost ${formatMoney(minor, currency)} less than single tickets. To recover this discount, reduce the refund.` : ''}`,
  donationRemoved: 'The donation will be removed.',
  wholeSeasonTicket: 'A season ticket cannot be split. Select all of its dates or none.',
  noSeasonPrice: (zone: string) =>
    `The package has no price for ${zone}. A manager can add one under Manage → Packages.`,
  seasonPrice:
    'The package has no price for this selection. Select one season ticket at a time. If a season ticket has a different number of dates from the current package, its price cannot be changed.',
  termsBroken: (minor: number, currency: string) =>
    `The remaining tickets no longer qualify for the group or family price. They cost ${formatMoney(minor, currency)} more at standard prices, and this is deducted from the refund.`,
  /** Warnings for actions that cancel the whole order. */
  whole: {
    notOnlyChosen: 'This cancels the whole order, not just the selected items.',
    fewer: 'To release only the selected tickets, use Remove tickets (Del).',
    refund: 'To refund only the selected items, use Refund (Alt+R).',
    notReservedAgain: 'The reservation will not be restored, and its seats will go back on sale.',
    withDeposit: (minor: number, currency: string) =>
      `The deposit of ${formatMoney(minor, currency)} will also be refunded.`,
    ask: 'Cancel the whole order?',
  },
  voidOfManualTicket:
    'This only undoes the entry. Do not refund any money, and enter the manual ticket again.',
  voidWay: 'Each payment is refunded by its original method:',
  needsApproval: 'A supervisor must approve this.',
  exchangeThese: (tickets: string) => `Exchange ${tickets}…`,
  actFirst: 'Choose an action before pressing that key.',
  dueFromShop: (shop: string) => `“${shop}” took this payment and is responsible for the refund.`,
  confirmBeforeShop:
    'To refund it here instead, confirm before you pay the customer. The shop will then be told not to refund it.',
  countsHere:
    'The refund is recorded against this till. If you use another till’s card terminal, confirm the refund at that till.',
  correctTo: (minor: number, currency: string, from: string, to: string) =>
    `${formatMoney(minor, currency)}: change from ${from} to ${to}`,
  chargesNoCard:
    'This corrects the record and does not charge a card. To take a card instead, void the sale and sell it again.',
  otherTerminal: 'Reference on the card receipt',
  which: 'Payment to correct',
  reallyReceived: 'Cash actually received',
  typedBefore: (minor: number, changeMinor: number, currency: string) =>
    `${formatMoney(minor, currency)} was entered, so the till showed ${formatMoney(changeMinor, currency)} change.`,
  changeNow: 'Change due',
  takeBack: (minor: number, currency: string) =>
    `If you already gave that change, ask for ${formatMoney(minor, currency)} back.`,
  giveMore: (minor: number, currency: string) =>
    `If you already gave that change, give the customer another ${formatMoney(minor, currency)}.`,
  otherAmount: 'Enter the amount received.',
  sameAmount: 'This is the amount originally entered, so there is nothing to correct.',
  paidLess: (minor: number, currency: string) =>
    `The cash payment was ${formatMoney(minor, currency)}. Enter at least that amount.`,
  whatHappened: 'What happened',
  tenderedWhats: {
    'found-change': 'Customer found change',
    mistyped: 'Typing mistake',
    'other-note': 'Different banknote given',
    other: 'Something else',
  },
  chooseOne: 'Select the ticket to swap on the left.',
  swapOf: 'This ticket',
  swapWith: 'The other order',
  swapHint: 'Type the order number or seat and press Enter, or scan the ticket.',
  swapFind: 'Find',
  swapTickets: (number: string) => `Ticket in order ${number}`,
  swapNone: (text: string) => `No other order found for “${text}”.`,
  swapSeveral: (n: number) => `${count(n)} orders found. Type the order number.`,
  swapNotTheSame: (number: string, ticketName: string) =>
    `${number} has no ticket of the same kind (${ticketName}) for this event. Exchange the tickets instead.`,
  swapTakesSpace: (number: string) => `Order ${number} would lose a wheelchair space. Swap anyway?`,
  swapWhy: 'Prices stay the same. Both customers get a new ticket, and the old tickets are no longer valid.',
  outcome: 'Was the card charged?',
  outcomes: {
    charged: { name: 'Charged', hint: 'The sale is completed.' },
    'not-charged': { name: 'Not charged', hint: 'The seats go back on sale.' },
    'refund-due': { name: 'Charged, but release the order', hint: 'The customer is owed a refund.' },
  },
  collectedOutcomes: {
    'not-charged': { name: 'Not charged', hint: 'The order stays reserved.' },
    'refund-due': { name: 'Charged, but keep as a reservation', hint: 'The customer is owed a refund.' },
  },
  askedOutcomes: {
    'not-charged': { name: 'Not charged', hint: 'The order stays as it is.' },
    'refund-due': { name: 'Charged', hint: 'Nothing was exchanged, so the customer is owed a refund.' },
  },
  cashBeside: (minor: number, currency: string) =>
    `If the card was charged, a cash payment of ${formatMoney(minor, currency)} is also recorded. Make sure that the cash goes into the drawer.`,
  whoseWord: 'How do you know?',
  words: { device: 'From the card terminal’s display or slip', supervisor: 'I looked it up' },
  reprintWhy:
    'Only the new tickets will be accepted at the door. They are marked as reprints, and the reprint is recorded.',
  partyCodeStays:
    'The old group barcode still admits the rest of the party. If that ticket has been lost, reprint all of the party’s tickets.',
  printing: 'The new tickets are printing. The old ones are no longer valid.',
  asPdf: 'The new tickets open as a PDF. The old ones are no longer valid.',
  overdrawn:
    'Your drawer’s recorded balance is too low for this refund. Fetch more cash and record it under Cash drawer → Cash in.',
  ticketsAsPdf:
    'This till has no printer. Open the tickets as a PDF from this page and give them to the customer.',
  noPrinter: 'This till has no printer',
  noPrinterWhy: 'The new tickets open as a PDF instead.',
  printerWaits: 'The printer is not ready',
  printerWaitsWhy:
    'The new tickets will print when the printer is ready. Until then, the customer has no valid ticket.',
  confirm: {
    reprint: (n: number) => `Reprint ${tickets(n)}`,
    reissue: (n: number) => `Reissue ${tickets(n)} as PDF`,
    refund: (minor: number, currency: string, method: MethodName) =>
      `${method === 'donation' ? 'Keep' : 'Refund'} ${formatMoney(minor, currency)} ${inMethod(method)}`,
    noMoney: 'Return without a refund',
    asPaid: (minor: number, currency: string) => `Refund ${formatMoney(minor, currency)} by original method`,
    inTheseWays: (minor: number, currency: string) => `Refund ${formatMoney(minor, currency)} as shown`,
    void: (minor: number, currency: string) => `Void and refund ${formatMoney(minor, currency)}`,
    correct: (to: string) => `Change to ${to.toLowerCase()}`,
    tendered: (minor: number, currency: string) => `Record ${formatMoney(minor, currency)} received`,
    swap: 'Swap the seats',
    extend: 'Extend the reservation',
    release: (n: number) => `Release ${tickets(n)}`,
    'cancel-invoice': 'Cancel the invoice',
    settle: 'Confirm the result',
    wrongSum: 'Check the amount',
    chooseWay: 'Choose a method',
  },
  did: {
    reprint: (n: number) => `${tickets(n)} reissued`,
    refund: (minor: number, currency: string, method: MethodName) =>
      `${formatMoney(minor, currency)} ${method === 'donation' ? 'kept' : 'refunded'} ${inMethod(method)}`,
    void: (number: string) => `${number} voided`,
    collect: (number: string, methods: MethodName[]) =>
      [`${number} paid`, methods.map(method => wordFor(methodWords, method)).join(', ')]
        .filter(Boolean)
        .join(': '),
    returned: (what: string) => `${what} returned`,
    atCard: (number: string) => `${number} is waiting for the card terminal`,
    correct: (to: string) => `Payment method changed to ${to.toLowerCase()}`,
    tendered: (minor: number, currency: string) => `Cash received is now ${formatMoney(minor, currency)}`,
    swap: (mine: string, theirs: string) => `${mine} swapped with ${theirs}`,
    extend: 'The reservation was extended',
    release: 'The reservation was released',
    'cancel-invoice': 'The invoice was cancelled',
    settle: 'The card payment was resolved',
    'paid-back': 'Refund recorded as paid',
  },
  rounding: 'Cash rounding',
  handOut: (minor: number, currency: string) =>
    `Give the customer ${formatMoney(minor, currency)} from the drawer.`,
  toCard: (minor: number, currency: string) => `Refund ${formatMoney(minor, currency)} on the card terminal.`,
  toDrivenCard: (minor: number, currency: string) =>
    `To refund ${formatMoney(minor, currency)} to the card, follow the banner at the top. Do not key anything into the card terminal.`,
  changeDue: (minor: number, currency: string) => `Change due: ${formatMoney(minor, currency)}.`,
  noAmount: 'Enter an amount, such as 20 or 12.50.',
  doneBefore: 'The confirmation was lost, but the action went through.',
  checking: 'Checking what happened',
  checkingWhy:
    'No confirmation was received. The action will not be carried out twice. Do not hand anything over yet.',
  tries: (n: number) => `attempt ${count(n)}`,
  notDone: 'It did not go through',
  notDoneWhy:
    'The action failed and will not go through later. Do not hand anything over. You can try again.',
  tidy: 'Dismiss',
}
