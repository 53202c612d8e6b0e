import type { PaymentMethod } from '../../../orders/order'
import { methodWords } from '../common'
import { count, counted, formatMoney, isOne, tickets } from '../format'

const their = (n: number) => (isOne(n) ? 'its new seat' : 'their new seats')
const money = formatMoney

const way: Record<PaymentMethod, string> = {
  cash: 'in cash',
  card: 'on the card',
  gift: 'on the gift card',
  donation: 'as a donation',
  transfer: 'by transfer',
  before: 'in the earlier system',
  agency: 'at an agency',
  other: 'in another way',
  voucher: 'as a voucher',
  invoice: 'on the invoice',
}

/** The strings of exchanging tickets at the counter. */
export const exchangeText = {
  title: 'Exchange',
  of: (n: number, number: string) => `Exchanging ${tickets(n)} of order ${number}`,
  choose: (n: number) => `choose ${their(n)}, here or at another event`,
  waits: (n: number, number: string) => `${tickets(n)} of order ${number} to exchange`,
  waitsFor: 'Sell what is in the basket first, or put it aside.',
  chosen: (n: number, all: number) =>
    n > all ? `${count(n)} chosen for ${count(all)}` : `${count(n)} of ${count(all)} chosen`,
  leave: 'Leave',
  leaveHint: 'The tickets stay as they are',

  comesBack: 'Coming back',
  noneYet: 'No new seat chosen yet',
  noneYetHint: (n: number) =>
    isOne(n)
      ? 'Click one, or Alt+B for the best.'
      : `Click them, or Alt+B for the best ${count(n)} together.`,
  noneStandingHint: 'F1 adds an adult, or press + beside a price.',

  newTickets: (n: number) => counted(n, 'new ticket'),
  oldTickets: (n: number) => counted(n, 'ticket back', 'tickets back'),
  seasonSaving: 'Season ticket’s saving',
  besides: 'Fees and discounts',
  due: 'To pay',
  nothingDue: 'Nothing to pay',
  goesBack: 'To give back',
  exchange: 'Exchange',
  exchangeNow: 'exchanges, nothing to pay',
  giveBack: 'Give back',
  gives: (minor: number, currency: string, method?: PaymentMethod) =>
    `exchanges and gives ${money(minor, currency)} back ${method ? way[method] : 'as it was paid'}`,
  forCash: (minor: number, currency: string) => `exchanges for exact cash, ${money(minor, currency)}`,
  asksWay: 'asks how the money goes back',
  chooseWay: 'choose how',
  whichWay: {
    what: 'These tickets were not paid for here.',
    next: 'Choose how the difference goes back.',
  },
  backInCash: 'Give back in cash',
  ontoGiftCard: 'Give back onto a gift card',
  waysBack: 'Where the money goes back',
  inWay: methodWords,

  fewer: (given: number, taken: number) => ({
    what: `Only ${count(taken)} of ${count(given)} new tickets ${isOne(taken) ? 'is' : 'are'} chosen.`,
    next: 'Choose the others, or exchange all the same.',
  }),
  fewerDo: (given: number, taken: number) => `Exchange ${count(given)} for ${count(taken)}`,

  card: {
    why: 'The new places are held. The tickets are exchanged once you confirm the charge. If the card has been charged already, only confirm it.',
    isCharged: (amount: string) => `${amount} was charged, but nothing is exchanged yet`,
    isChargedWhy: 'Try the exchange again, or refund the card at the card terminal and choose again.',
    isDrivenWhy: 'Try the exchange again, or give the money back.',
    giveBack: 'Give back…',
    again: 'Exchange again',
    givenBack: 'Given back',
  },

  sending: 'Exchanging',
  checking: 'Checking what happened to the exchange',
  checkingWhy: 'The answer was lost. The exchange cannot be made twice.',
  wait: 'Ask the customer to wait.',
  waitWhy: 'If it went through, the new tickets print and you are told here. If not, nothing has changed.',

  done: (n: number) => counted(n, 'ticket exchanged', 'tickets exchanged'),
  doneChecked: (n: number) => `The answer was lost, but it went through: ${tickets(n)} exchanged`,
  changeDue: 'Change due',
  cashBack: (sum: string) => `Give back ${sum} in cash`,
  stopped: 'Nothing was exchanged',
  stoppedWhy: {
    left: 'The tickets stay as they are.',
    unanswered:
      'The card terminal gave no answer. The old tickets stay valid, and the new places are free again.',
    settledThere: 'The card was settled on the order’s page. Pay it back there, and begin again.',
    overtaken: 'The order was changed elsewhere. Look at it as it is now.',
  },
  wentBack: (sum: string) => `${sum} was given back`,
  goesBackOn: (sum: string, method: PaymentMethod) => `${sum} goes back ${way[method]}`,
  takenBy: 'The money was taken by',
  asPaid: 'as paid',
  reservation: {
    of: (number: string) => `Changing reservation ${number}`,
    chooseMore: 'choose the further tickets',
    nothingNow: 'To pay now',
    thenCosts: 'The reservation then costs',
    confirm: 'Change the reservation',
    does: 'changes the reservation',
    done: 'Reservation changed',
    costs: (sum: string) => `now ${sum}`,
  },
  paidExact: 'Difference paid',
  even: 'Nothing to pay',
  dismiss: 'Dismiss',
  keys: { enter: 'Enter', escape: 'Esc' },
}
