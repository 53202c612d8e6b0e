import { formatMoney } from '#shared/domain/money'
import type { PaymentMethod } from '#shared/domain/order'
import { methodWords } from '#shared/domain/order'
import type { PartRefused } from '../rules/split'
import type { Way } from '../till/sale'

const money = formatMoney
const handBack = (cash: string | undefined) => (cash ? `Give the ${cash} cash back. ` : '')

/** The strings of the tender: ways to pay, what becomes of a card, and taking a sale back. */
export const tenderText = {
  training: 'Training card device: no card is charged',
  ways: 'Ways to pay',
  way: {
    card: { name: 'Card', key: 'F9' },
    split: { name: 'Split', key: 'F10' },
    gift: { name: 'Gift card', key: 'G' },
    reserve: { name: 'Reserve', key: 'Ctrl ↵' },
    invoice: { name: 'Invoice', key: 'I' },
  } satisfies Record<Exclude<Way, 'cash'>, { name: string; key: string }>,
  back: 'Back',
  toPay: 'Still to pay',
  tooMuch: 'Too much: remove a part',
  includes: (name: string) => `Includes ${name}`,
  off: (name: string, code: string | undefined) => (code ? `${name} · ${code}` : name),

  // A card on its device
  card: {
    title: 'Card terminal',
    keyIn: (amount: string) => `Key ${amount} into the card terminal`,
    keyInWhy: 'The places are kept for this customer until you enter what it answered.',
    beside: (cash: string) =>
      `There is also ${cash} cash: put it in the drawer once the card has gone through.`,
    cards: 'Cards for this sale',
    cardIs: {
      charged: 'charged',
      next: 'comes next',
      asking: 'in progress',
      declined: 'declined',
      unanswered: 'no answer',
    },
    charged: 'Charged',
    declined: 'Declined',
    noAnswer: 'No answer',
    reference: 'Reference',
    lastFour: 'Last 4',
    optional: 'optional',
    badLastFour: 'Four digits, never the whole number',
    waiting: (amount: string) => `The card terminal asks for ${amount}`,
    waitingWhy: 'Simulated: choose what the customer’s card does.',
    approve: 'Approve',
    settling: 'Saving it to the order',
    saysNo: (amount: string) => `The card was declined: ${amount} is not paid`,
    saysNoWhy: 'The places are still kept for this customer. Try this card again, another card, or cash.',
    inHand: (cash: string) => `You already have the ${cash} cash in your hand.`,
    otherWays: 'Split',
    otherWaysKey: 'F10',
    cashAll: 'Cash instead',
    again: 'Card again',
    letGo: 'Release the places',
    stayReserved: 'Leave it reserved',
    goesBack: (sum: string) => `give back ${sum}`,
    wasIt: (amount: string) => `Did the card terminal charge ${amount}?`,
    wasItWhy: (number: string, since: string) =>
      `Order ${number}, since ${since}. Check the card terminal or its slip: the tickets wait for your answer.`,
    yes: 'Yes, charged',
    yesHint: 'sells the tickets',
    yesNextHint: 'asks for the next card',
    no: 'No, not charged',
    noHint: 'another way to pay',
    dueBack: 'Charged, but refund it',
    dueBackHint: 'releases the places',
    reservedHint: 'stays reserved',
    later: 'Ask me later',
    openTitle: (n: number) => (n === 1 ? 'A card payment is open' : `${n} card payments are open`),
    answer: 'Answer',
  },
  lost: {
    wait: 'Ask the customer to wait.',
    whatFollows: {
      cash: '',
      card: 'The card has not been charged. If the order was made, the card terminal comes next.',
      split: 'If it was sold, you are told here. The card has not been charged.',
      gift: 'If it was sold, the gift card has paid. If not, nothing was taken from it.',
      reserve: 'If the places are reserved, you are told here. If not, the basket is still there.',
      invoice: 'If the invoice was issued, its number appears here. If not, the basket is still there.',
    } satisfies Record<Way, string>,
    of: {
      cash: (sum: string) => `${sum} cash`,
      card: (sum: string) => `${sum} card`,
      split: (sum: string) => `${sum} split`,
      gift: (sum: string) => `${sum} gift card`,
      reserve: (sum: string) => `${sum} reserved`,
      invoice: (sum: string) => `${sum} on invoice`,
    } satisfies Record<Way, (sum: string) => string>,
  },
  notMade: {
    what: 'The answer was lost. It did not go through: this is certain.',
    next: 'No money was taken, and the basket is still there. Try again.',
  },
  wordNotTaken: {
    what: 'Your answer was not saved.',
    next: 'Nothing has changed. Enter again what the card terminal did.',
  },
  letGo: (number: string, inHand?: string) => ({
    what: `${number} was released: nothing was charged, and its places are on sale again.`,
    next: `${handBack(inHand)}Hold them again, or serve the next customer.`,
  }),
  stillReserved: (number: string, inHand?: string) => ({
    what: `${number} is not paid and stays reserved: nothing was charged.`,
    next: `${handBack(inHand)}It can still be collected on its page.`,
  }),
  refundDue: (number: string, dueMinor: number, currency: string, inHand?: string) => ({
    what: `${money(dueMinor, currency)} must be refunded to the card: ${number} is marked “refund due”.`,
    next: `${handBack(inHand)}Refund it on the card terminal; a manager then records it as paid back.`,
  }),

  // Split and gift cards
  split: {
    title: 'Split payment',
    part: methodWords,
    amount: 'Amount of this part',
    all: 'all of it',
    takeBack: (name: string) => `Remove ${name}`,
    giftCode: 'Gift card code',
    giftHint: 'Scan the card, or type its code and press Enter',
    look: 'Look up',
    leaves: (left: string) => `${left} left on it`,
    change: (change: string) => `change ${change}`,
    sell: 'Sell',
    thenCard: (amount: string, cards: number) =>
      cards > 1 ? `Card terminal, first ${amount}` : `Card terminal, ${amount}`,
    otherCurrency: (currency: string) => `This gift card is in ${currency}; it cannot pay here.`,
    noSuchGift: (code: string) => `There is no gift card “${code}”. Check the code, or pay another way.`,
    notAnAmount: 'Type an amount such as 20 or 12.50.',
    refused: {
      'no-amount': 'A part must be more than zero.',
      'nothing-due': 'Everything is paid: press Enter to sell, or remove a part.',
      'too-much': 'A card cannot pay more than is still due.',
      'one-card': 'Only one card per exchange: pay the rest in cash or with a gift card.',
      'gift-twice': 'This gift card is already one of the parts.',
      'gift-empty': 'Nothing is left on this gift card. Pay another way.',
    } satisfies Record<PartRefused, string>,
  },

  // Reservations and invoices
  reserve: {
    title: 'Reserve, pay later',
    who: 'Who will collect it',
    whoMissing: 'Say who will collect it.',
    nameTooLong: (most: number) => `At most ${most} characters.`,
    until: 'Until',
    beforeStart: (minutes: number) =>
      minutes % 60 === 0
        ? `${minutes / 60} ${minutes === 60 ? 'hour' : 'hours'} before`
        : `${minutes} min before`,
    inHours: (hours: number) => (hours === 1 ? 'In 1 hour' : `In ${hours} hours`),
    past: 'This time has passed: choose a later one.',
    afterStart: 'The event will have begun by then.',
    do: (until: string) => `Reserve until ${until}`,
    doBare: 'Reserve',
    unpaid: 'Nothing is paid yet. After that time the places are kept until somebody else needs them.',
  },
  invoice: {
    title: 'Invoice',
    notPaid: 'An invoice counts as money received only once it is paid. Its places are kept until then.',
    to: 'Invoice to',
    name: 'Name or company',
    street: 'Street',
    postalCode: 'Postcode',
    city: 'City',
    country: 'Country',
    taxId: 'VAT number',
    reference: 'Their reference',
    due: 'Due in',
    days: (n: number) => `${n} days`,
    missing: (fields: string) => `Fill in ${fields}.`,
    tooLong: (field: string, most: number) => `${field}: at most ${most} characters.`,
    do: (sum: string) => `Issue invoice, ${sum}`,
  },
  method: {
    cash: 'cash',
    card: 'on the card terminal',
    gift: 'on the gift card, already credited',
    voucher: 'voucher',
    invoice: 'invoice',
    transfer: 'by transfer',
    other: 'in another way',
  } satisfies Record<PaymentMethod, string>,

  // After the sale
  lastPaid: 'Last sale, paid',
  lastReserved: (until: string) => `Reserved until ${until}`,
  lastInvoiced: (number: string, due: string) => `Invoice ${number}, due ${due}`,
  notPaidYet: 'not paid yet',
  undo: 'Undo',
  undoKey: 'Ctrl Z',
  correctKey: 'C',
  undoAsk: (number: string) => `Undo ${number}?`,
  undoDo: 'Undo the sale',
  undoKeep: 'Keep it',
  undoing: (number: string) => `Undoing ${number}`,
  undone: (number: string) => `${number} was undone`,
  giveBack: (sum: string, how: string) => `Give back ${sum} ${how}`,
  nothingBack: 'There is no money to give back.',
  done: 'Done',
}
