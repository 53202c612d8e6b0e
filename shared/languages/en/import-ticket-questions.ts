import type { ImportAnswerTo, ImportQuestionId } from '../../imports/file/questions'
import { speaksOfPart } from '../../imports/part-paid'
import { counted } from './format'

/** `ask` takes the number of affected rows and the value in question. */
export type ImportQuestionTexts = {
  [Id in ImportQuestionId]: {
    ask(n: number, about?: string): string
    answers: Record<ImportAnswerTo<Id>, string>
  }
}

export const rows = (n: number) => counted(n, 'row')

/** The questions in the import preview for a ticket list. */
export const ticketQuestions = {
  unticked: {
    ask: n => `With nothing that shows a payment: ${rows(n)}. What are they?`,
    answers: { unpaid: 'Reserved, not paid', paid: 'Paid' },
  },
  'no-way': {
    ask: n => `Without a payment method: ${rows(n)}. What are they?`,
    answers: { paid: 'Paid', unpaid: 'Reserved, not paid' },
  },
  'part-paid': {
    ask: n => `Paid less than the price: ${rows(n)}. What are they?`,
    answers: {
      unpaid: 'Reservations with a deposit',
      reduced: 'Reduced or free: they cost what was paid',
      paid: 'Paid in full',
    },
  },
  'mark-or-sum': {
    ask: n =>
      `Marked as paid with a sum still to pay, or as unpaid with nothing to pay: ${rows(n)}. What counts?`,
    answers: { mark: 'The mark', sum: 'The sum still to pay' },
  },
  'paid-in-full': {
    ask: n => `Reserved or not paid, but with their whole price as the sum paid: ${rows(n)}.`,
    answers: { paid: 'They are paid', unpaid: 'Nothing was paid: they are reservations' },
  },
  'same-code': {
    ask: n => `Without a seat, and with the barcode of an earlier row of their order: ${rows(n)}.`,
    answers: {
      once: 'The same ticket twice: it comes in once',
      each: 'Further tickets: they get in by name, or after a reprint',
    },
  },
  'party-code': {
    ask: n => `With another seat, but the barcode of an earlier row of their order: ${rows(n)}.`,
    answers: { none: 'A mistake: they cannot come in', party: 'The party has one barcode for all its seats' },
  },
  'price-of': {
    ask: n => `With several tickets and one price: ${rows(n)}. What is the price for?`,
    answers: { each: 'For each ticket', row: 'For all tickets of the row' },
  },
  'other-total': {
    ask: n => `With a sum that is not their price times their tickets: ${rows(n)}.`,
    answers: { total: 'The tickets share that sum' },
  },
  'with-article': {
    ask: n => `With an article or a donation beside their tickets: ${rows(n)}.`,
    answers: {
      shared:
        'The order notes it, and the tickets share the whole sum. To keep it out of their price, give it a row of its own',
    },
  },
  'sum-of': {
    ask: n => `With several rows and one sum: ${counted(n, 'order')}. What is the sum for?`,
    answers: { row: 'For each row', order: 'For the whole order: its tickets share it' },
  },
  discounted: {
    ask: n => `With a price and a discount: ${rows(n)}. What has the guest paid?`,
    answers: { less: 'The price less the discount', included: 'The price: the discount is off it already' },
  },
  'discount-of': {
    ask: n => `With several tickets and one discount: ${rows(n)}. What is it off?`,
    answers: { each: 'Off each ticket', row: 'Off all tickets of the row together' },
  },
  'odd-price': {
    ask: n => `With a ticket at more than ten times the performance’s highest price: ${rows(n)}.`,
    answers: {
      kept: 'They cost that, and a refund gives it back. If a decimal point is missing, mend the file',
    },
  },
  postponed: {
    ask: n => `For a postponed performance, without its new date: ${rows(n)}.`,
    answers: {
      moved: 'They hold for the new date. Tell new guests: they are on the performance’s telephone list',
    },
  },
  'no-deposit': {
    ask: n => `Paid in part, but without the sum: ${rows(n)}.`,
    answers: {
      whole: 'Their whole price is still to pay. To count what was paid, add a column “Paid so far”',
    },
  },
  'only-balance': {
    ask: n => `With a sum to pay, but no price: ${rows(n)}.`,
    answers: { price: 'That sum counts as their price. If a part was paid, add a column “Total”' },
  },
  'higher-total': {
    ask: n => `With a sum above the price of their one ticket: ${rows(n)}.`,
    answers: { price: 'They cost the price. The rest is in no books here' },
  },
  'one-or-all': {
    ask: (n, about) => `With several tickets, and 1 under “${about}”: ${rows(n)}. What does it mean?`,
    answers: { one: 'One of the tickets', all: 'Yes, for all of them' },
  },
  'refund-count': {
    ask: n => `With a small whole number as their refund: ${rows(n)}. What is it?`,
    answers: { count: 'A number of tickets', sum: 'A sum of money' },
  },
  'fee-in-sum': {
    ask: n => `With a sum, and a fee, a donation or an article: ${rows(n)}. What do the tickets cost?`,
    answers: { included: 'The sum less these', apart: 'The whole sum' },
  },
  'order-notes': {
    ask: n => `With a note: ${rows(n)}. Check that their tickets still hold.`,
    answers: { kept: 'The order keeps the note' },
  },
  unnumbered: {
    ask: n => `Without an order number, a barcode or a seat: ${rows(n)}.`,
    answers: {
      known:
        'If their buyer has such tickets, they count as here already. Give a further sale an order number',
    },
  },
  'for-drafts': {
    ask: n => `For a performance that is a draft: ${rows(n)}.`,
    answers: {
      drafts:
        'Put it on sale under Events, with places and prices if it lacks those: until then, Front of house and the doors do not list it',
    },
  },
  scanned: {
    ask: n => `Scanned already, for a performance that is not over: ${rows(n)}.`,
    answers: {
      valid:
        'A door here asks before it lets them in again, unless their order was changed here before this file',
    },
  },
  'for-several': {
    ask: n => `With a ticket that may be for several people, and no seats: ${rows(n)}.`,
    answers: { one: 'Each ticket gets one place. Give the file the number of people as that of the tickets' },
  },
  'priced-comp': {
    ask: n => `Complimentary, but with a price: ${rows(n)}. What has the guest paid?`,
    answers: { free: 'Nothing', paid: 'That price' },
  },
  'unpaid-past': {
    ask: n => `Not paid, for a performance that is over: ${rows(n)}. What are they?`,
    answers: {
      'leave-out': 'Never collected: they stay out, and count in no total',
      owed: 'Still owed: they are reservations, and can be paid here',
      paid: 'Paid since',
    },
  },
  'part-refunded': {
    ask: n => `Refunded in part, and the file does not say how much: ${rows(n)}.`,
    answers: { noted: 'They come in with all their tickets. The order’s note warns before a second refund' },
  },
  'refunded-sum': {
    ask: n => `With a refund of a part of their sum: ${rows(n)}.`,
    answers: {
      lowered:
        'All their tickets come in, and cost that much less. If one was returned, take it out of the row first',
    },
  },
  'one-code': {
    ask: n => `With several tickets and one barcode: ${rows(n)}.`,
    answers: {
      first: 'It opens the order. At the door it lets one guest in, and offers the others',
    },
  },
  'odd-code': {
    ask: n => `With words in the place of a barcode: ${rows(n)}.`,
    answers: { note: 'They have no barcode, and the order keeps the words', code: 'These are barcodes' },
  },
  'short-codes': {
    ask: n => `With a barcode of fewer than four characters: ${rows(n)}.`,
    answers: {
      typed:
        'The counter takes such a scan for a sum. Press Ctrl+K before you scan one. At the door, press Enter after it',
    },
  },
  status: {
    ask: (n, about) =>
      `What does “${about}” mean, in ${rows(n)}?${speaksOfPart(about) ? ' What is paid in part is a reservation.' : ''}`,
    answers: {
      paid: 'Paid',
      unpaid: 'Reserved, not paid',
      cancelled: 'Cancelled',
      unsold: 'Not sold: the seat stays free',
    },
  },
  'noted-deposit': {
    ask: (_, about) => `A reservation has the note “${about}”. What is its deposit?`,
    answers: {
      deposit: 'The note’s first sum',
      rest: 'The price less the note’s first sum: that is still to pay',
      note: 'Nothing: the whole price is still to pay',
    },
  },
  'later-file': {
    ask: () => 'An earlier file has brought tickets. What if one of its orders has other tickets now?',
    answers: {
      whole:
        'This file is right for its own performances: such an order loses the tickets that it lacks there',
      all: 'This file is right for all coming performances: whatever it lacks of such an order is cancelled',
      adds: 'This file only adds tickets',
    },
  },
  cancelled: {
    ask: n => `Cancelled or refunded: ${rows(n)}.`,
    answers: {
      'no-seat': 'They take no seat, unless their order has been changed here or the guest has come in',
    },
  },
  unpaid: {
    ask: n => `Not paid: ${rows(n)}.`,
    answers: { reservations: 'They are reservations: kept until the start, or for good with a deposit' },
  },
  'no-tickets': {
    ask: n => `With only a donation or a fee: ${rows(n)}.`,
    answers: { 'leave-out': 'They stay out' },
  },
  'scanned-ahead': {
    ask: n => `Marked as scanned, for a performance more than a day from now: ${rows(n)}.`,
    answers: { valid: 'The mark is not taken, and they get in' },
  },
  'other-refund': {
    ask: n => `Gives back another sum than its tickets cost: ${rows(n)}.`,
    answers: {
      shared:
        'The other tickets of that sale bear the difference. If it has none left, the difference is in no books here',
    },
  },
  'over-paid': {
    ask: n => `Paid more than the price: ${rows(n)}.`,
    answers: {
      noted: 'The order’s note has the sum. The rest is in no books here: settle it with your accountant',
    },
  },
  'no-price': {
    ask: n => `Without a price: ${rows(n)}.`,
    answers: {
      free: 'New reservations cost the house’s price. New paid ones cost nothing, and a refund gives nothing back',
    },
  },
  'sold-no-year': {
    ask: n => `With a date of sale that has no year: ${rows(n)}.`,
    answers: { last: 'Each is the last such day' },
  },
  'no-hour': {
    ask: n => `For a past performance without a time: ${rows(n)}.`,
    answers: { usual: 'It is made at 19:30, or a matinee at 14:30' },
  },
  'sold-ahead': {
    ask: n => `With a date of sale that is still to come: ${rows(n)}.`,
    answers: { undated: 'They count as if they had none' },
  },
  undated: {
    ask: n => `Paid, and without a date of sale: ${rows(n)}.`,
    answers: { 'day-before': 'Reports count them as sold yesterday' },
  },
  history: {
    ask: n => `For past performances that the house does not have: ${rows(n)}.`,
    answers: { make: 'Make the performances, as history', 'leave-out': 'Leave them out' },
  },
  'new-performances': {
    ask: n => `For coming performances that the house does not have: ${rows(n)}.`,
    answers: { none: 'They cannot come in', make: 'Make the performances, as drafts' },
  },
  'any-seats': {
    ask: n => `With a section, but no seat numbers: ${rows(n)}.`,
    answers: {
      section:
        'They get the first free seats of the section shown, in the row that they name if that has room. The order notes any wish',
    },
  },
  'no-plan': {
    ask: n => `With a seat, for a performance without a seating plan: ${rows(n)}.`,
    answers: { standing: 'They get standing places' },
  },
  final: {
    ask: () => 'Is this the agency’s final list?',
    answers: { no: 'No, more may come', yes: 'Yes. It counts as in once all its seats are in' },
  },
  'final-for': {
    ask: () => 'The list has several coming performances. For which is it final?',
    answers: { all: 'For all of them', next: 'Only for the next one' },
  },
  'each-payment': {
    ask: n => `Like an earlier row of their order, but with another payment: ${rows(n)}.`,
    answers: {
      payments: 'They are further payments for the same tickets',
      tickets: 'They are further tickets',
    },
  },
  unsold: {
    ask: n => `Without a barcode, an order or a buyer: ${rows(n)}.`,
    answers: { 'leave-out': 'They are not sold', sold: 'They are sold' },
  },
  seller: { ask: () => 'Who has sold these tickets?', answers: { before: 'We, in our earlier system' } },
  performance: {
    ask: (n, about) => `Which performance ${about ? `is “${about}”, in` : 'is meant in'} ${rows(n)}?`,
    answers: { none: 'Not chosen: they cannot come in', make: 'A new one' },
  },
  area: {
    ask: (n, about) => `Which section is “${about}”, in ${rows(n)}?`,
    answers: { any: 'The one that has such a seat' },
  },
  row: {
    ask: (n, about) =>
      `${counted(n, 'seat')}${about ? ` of “${about}”` : ''} cannot be found on the plan, or in more than one section. Which row is it?`,
    answers: { none: 'Not chosen: they cannot come in', free: 'Give them any free seats' },
  },
  'no-seat': {
    ask: (n, about) => `Without a seat: ${rows(n)}${about ? ` of “${about}”` : ''}. Where do they go?`,
    answers: {
      note: 'They are no tickets: note them on their orders, and leave out an order without tickets',
      free: 'On any free seats',
    },
  },
} satisfies Partial<ImportQuestionTexts>
