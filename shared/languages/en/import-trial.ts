import type { AnswerTo, QuestionId } from '../../imports/file/reading'
import { count, counted } from './format'

/* What the trial of an import asks. */

/** `ask` takes the number of rows that the question concerns, and the value that it is about. */
type Questions = {
  [Id in QuestionId]: { ask(n: number, about?: string): string; answers: Record<AnswerTo<Id>, string> }
}

export const rows = (n: number) => counted(n, 'row')

export const questions: Questions = {
  'date-order': {
    ask: () => 'These dates can mean two days. Which comes first?',
    answers: { 'day-first': 'The day: 04/05 is 4 May', 'month-first': 'The month: 04/05 is 5 April' },
  },
  sums: {
    ask: () => 'A total in the file differs from its rows. Rows may be missing.',
    answers: { rows: 'Go by the rows' },
  },
  sheets: {
    ask: () => 'One sheet is read at a time. Import the file again for each of these:',
    answers: { ignore: 'Not read' },
  },
  'unread-columns': { ask: n => `${counted(n, 'column')} without a field:`, answers: { ignore: 'Not read' } },
  'telling-columns': {
    ask: () =>
      'These columns may change what a row means. If so, choose their field on the left, or mend the file.',
    answers: { none: 'Not read: the rows come in without them' },
  },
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
  'paid-in-full': {
    ask: n => `Reserved or not paid, but with their whole price as the sum paid: ${rows(n)}.`,
    answers: { paid: 'They are paid', unpaid: 'Nothing was paid: they are reservations' },
  },
  'other-day': {
    ask: n => `The house has ${counted(n, 'performance')} of these productions on a day that the file lacks.`,
    answers: { further: 'These are further performances', moved: 'The day has changed' },
  },
  'same-code': {
    ask: n => `Without a seat, and with the barcode of an earlier row of their order: ${rows(n)}.`,
    answers: {
      once: 'The same ticket twice: it comes in once',
      each: 'Further tickets: they get in by name, or after a reprint',
    },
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
  'fee-in-sum': {
    ask: n => `With a sum, and a fee or a donation: ${rows(n)}. What do the tickets cost?`,
    answers: { included: 'The sum less fees and donations', apart: 'The whole sum' },
  },
  'as-above': {
    ask: n => `With empty cells where the row above has its order or performance: ${rows(n)}.`,
    answers: { above: 'They are as the row above', alone: 'They stand alone' },
  },
  'no-year': {
    ask: n => `Without a year: ${counted(n, 'date')}.`,
    answers: { next: 'Each is the next such day' },
  },
  'date-of-no': {
    ask: n => `With a no, and a date of opting in: ${counted(n, 'customer')}. What is that the date of?`,
    answers: { 'of-yes': 'An earlier yes: the no counts from today', 'of-no': 'The no' },
  },
  'no-day': {
    ask: n => `With only a month or a year: ${counted(n, 'date')}.`,
    answers: { undated: 'These consents come in without a date' },
  },
  'past-weekday': {
    ask: n => `Without a year, and with a weekday that fits only a past day: ${counted(n, 'date')}.`,
    answers: { next: 'They are still to come; the weekday is wrong', past: 'They are over' },
  },
  'no-limit': {
    ask: n => `These are discounts, and no gift cards. How often may each be used? ${counted(n, 'code')}:`,
    answers: { any: 'Any number of times', once: 'Once' },
  },
  'code-notes': {
    ask: n => `With a note: ${counted(n, 'code')}. Check that they still hold.`,
    answers: { ignore: 'Their notes do not come in. Take a code that is over out of the file' },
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
        'Give it places and prices, and put it on sale under Events: until then, Tonight and the doors do not list it',
    },
  },
  'not-listed': {
    ask: n =>
      `On sale here, but not among the file’s dates of their production: ${counted(n, 'performance')}.`,
    answers: { stay: 'They stay on sale' },
  },
  'other-currency': {
    ask: n => `In another currency than the house’s: ${counted(n, 'gift card')}.`,
    answers: { kept: 'They pay only for what is sold in that currency' },
  },
  'over-spent': {
    ask: n => `Used for more than their value: ${counted(n, 'gift card')}.`,
    answers: { empty: 'They come in empty' },
  },
  'over-value': {
    ask: n => `With a balance above their value: ${counted(n, 'gift card')}.`,
    answers: { balance: 'They come in with that balance' },
  },
  scanned: {
    ask: n => `Scanned already, for a performance that is not over: ${rows(n)}.`,
    answers: { valid: 'A door here asks before it lets them in again' },
  },
  'for-several': {
    ask: n => `With a ticket that may be for several people, and no seats: ${rows(n)}.`,
    answers: { one: 'Each ticket gets one place. Give the file the number of people as that of the tickets' },
  },
  struck: {
    ask: n => `Struck through, wholly or in part: ${rows(n)}.`,
    answers: { cancelled: 'They no longer hold', valid: 'They hold' },
  },
  'no-balance': {
    ask: n => `With a value, but an empty balance: ${counted(n, 'gift card')}. What is left on them?`,
    answers: { none: 'Not chosen: they cannot come in', full: 'Their whole value', empty: 'Nothing' },
  },
  range: {
    ask: n => `With a code that looks like several, or like a remark: ${rows(n)}. What is it?`,
    answers: { none: 'No single code: they cannot come in', one: 'One code, printed like this' },
  },
  'used-balance': {
    ask: n => `Marked as used, but with a balance: ${counted(n, 'gift card')}. What is left on them?`,
    answers: { balance: 'That balance', rest: 'That less what was used; nothing, if no sum says how much' },
  },
  ledger: {
    ask: n => `With the code of another row, but other cells: ${rows(n)}. Which row has what is left?`,
    answers: { none: 'None: they cannot come in', first: 'The first', last: 'The last' },
  },
  'named-limit': {
    ask: n =>
      `With a name or a note that may limit them, or give a sum for each ticket: ${counted(n, 'voucher')}.`,
    answers: {
      limit: 'That counts: they cannot come in',
      name: 'They hold for everything, and a sum is off the order',
    },
  },
  'how-used': {
    ask: (n, about) => `“${about}” stands beside ${counted(n, 'gift card')}. What is left there?`,
    answers: { none: 'Another sum: type it into the file', full: 'The whole value', empty: 'Nothing' },
  },
  'priced-comp': {
    ask: n => `Complimentary, but with a price: ${rows(n)}. What has the guest paid?`,
    answers: { free: 'Nothing', paid: 'That price' },
  },
  consent: {
    ask: (n, about) => `“${about}” is neither yes nor no, in ${counted(n, 'consent')}.`,
    answers: { none: 'Record no answer', yes: 'They are a yes', no: 'They are a no' },
  },
  'consent-notes': {
    ask: n =>
      `With a yes and a note: ${counted(n, 'customer')}. The till knows only the usual words for a no, so read these.`,
    answers: { kept: 'They keep the yes and the note. To change one, type a no into the file' },
  },
  'noted-no': {
    ask: n => `With a note that may forbid contact: ${counted(n, 'customer')}.`,
    answers: { no: 'It is a no: to what it names, or else to everything', note: 'It is only a note' },
  },
  'noted-of-other': {
    ask: (_, about) => `Is the note “${about}” about the customer?`,
    answers: { note: 'No, about somebody else', no: 'Yes: do not contact them' },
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
  'short-cards': {
    ask: n => `With a code of fewer than four digits: ${counted(n, 'gift card')}.`,
    answers: {
      key: 'The counter takes such a scan for cash. Choose “Gift card” as the payment before you scan one',
    },
  },
  run: {
    ask: n => `Over several days: ${rows(n)}. What are they?`,
    answers: { one: 'One event that lasts several days', each: 'A run with a performance on each day' },
  },
  twice: { ask: n => `In the file more than once: ${count(n)}.`, answers: { once: 'Each comes in once' } },
  'shared-address': {
    ask: n => `With the e-mail address of an earlier row: ${count(n)}.`,
    answers: { first: 'The first keeps it; the others have it in their notes' },
  },
  'odd-details': {
    ask: n => `With a further or unusable address, number or language, or a long source: ${count(n)}.`,
    answers: { notes: 'It goes into their notes' },
  },
  subscribed: {
    ask: n =>
      `This looks like a newsletter’s list of ${counted(n, 'subscriber')}. Have they agreed to news by e-mail?`,
    answers: { yes: 'Yes, they have', unknown: 'Record no answer' },
  },
  'cut-digits': {
    ask: n =>
      `With only zeros after the 15th digit: ${counted(n, 'code')}. Has a spreadsheet put them there?`,
    answers: { spoiled: 'Yes: they cannot come in', printed: 'No, they are printed like this' },
  },
  'lost-zeros': {
    ask: n =>
      `Shorter than the longest, with no zero in front: ${counted(n, 'code')}. Has a spreadsheet dropped zeros in front?`,
    answers: { keep: 'No, they are printed like this', pad: 'Yes, put the zeros back' },
  },
  ended: {
    ask: n => `Past their end: ${count(n)}.`,
    answers: {
      'leave-out': 'They are worth nothing',
      bring: 'Bring them in, without an end',
    },
  },
  unusable: {
    ask: n => `Used up, or only a test: ${count(n)}.`,
    answers: { 'leave-out': 'Left out. One that an earlier file brought ends here too' },
  },
  'plain-discount': {
    ask: () => 'These discounts are plain numbers. What do they mean?',
    answers: { amount: 'An amount off', percent: 'A percentage off' },
  },
  fraction: {
    ask: () => 'These percentages are below 1. What do they mean?',
    answers: { share: '0.15 is 15 %', percent: '0.15 is 0.15 %' },
  },
  past: {
    ask: n => `Already over: ${counted(n, 'performance')}.`,
    answers: { bring: 'Bring them in, as history', 'leave-out': 'Leave them out' },
  },
  'on-sale': {
    ask: n => `With places and a price: ${counted(n, 'performance')}. Put them on sale?`,
    answers: { yes: 'Yes, at once, unless one is left as it is', draft: 'No, keep them as drafts' },
  },
  'price-words': {
    ask: n => `With more than a sum as their price: ${counted(n, 'performance')}.`,
    answers: { draft: 'They come in without prices; give them those under Events' },
  },
  'parts-without-plan': {
    ask: n => `With prices for sections, but without a plan: ${counted(n, 'performance')}.`,
    answers: { draft: 'They come in without prices. To choose a plan here, publish its hall first' },
  },
  'other-parts': {
    ask: n => `With prices that do not fit the price zones of their plan: ${counted(n, 'performance')}.`,
    answers: {
      draft:
        'They come in without prices. Each zone needs one price: change the file’s columns, or the hall’s zones',
    },
  },
  drafts: {
    ask: n => `Drafts, or without a price or places: ${counted(n, 'performance')}.`,
    answers: { draft: 'They are drafts; finish them under Events' },
  },
  status: {
    ask: (n, about) => `What does “${about}” mean, in ${rows(n)}?`,
    answers: {
      paid: 'Paid',
      unpaid: 'Reserved, not paid',
      cancelled: 'Cancelled',
      unsold: 'Not sold: the seat stays free',
    },
  },
  'noted-deposit': {
    ask: (_, about) => `A reservation has the note “${about}”. Was this sum paid?`,
    answers: { deposit: 'Yes: it is its deposit', note: 'No: the whole price is still to pay' },
  },
  'code-status': {
    ask: (n, about) => `What does “${about}” mean, in ${rows(n)}?`,
    answers: { valid: 'They can be used', cancelled: 'They are blocked' },
  },
  'customer-status': {
    ask: (n, about) => `What does “${about}” mean, for ${counted(n, 'customer')}?`,
    answers: { no: 'Do not contact them', nothing: 'Nothing: their consents stay as the file has them' },
  },
  'event-status': {
    ask: (n, about) => `What does “${about}” mean, in ${rows(n)}?`,
    answers: {
      draft: 'Not on sale yet: they are drafts',
      cancelled: 'They are cancelled',
      nothing: 'Nothing: they may go on sale',
    },
  },
  'phone-zeros': {
    ask: n => `Without a zero in front: ${counted(n, 'telephone number')}. Has a spreadsheet dropped it?`,
    answers: { keep: 'No, keep them as they are', pad: 'Yes, put the zero back' },
  },
  withdrawn: {
    ask: n => `Cancelled or blocked: ${count(n)}.`,
    answers: {
      withdraw:
        'They do not count. One that an earlier file brought is withdrawn, unless it was used or changed here',
    },
  },
  'other-times': {
    ask: (_, about) => `What is the time for the weekdays in “${about}”?`,
    answers: { besides: 'A further performance on those days', instead: 'The only time on those days' },
  },
  'early-time': {
    ask: () => 'Are these times in the evening, or early in the morning?',
    answers: { pm: 'Afternoon or evening: 7.30 is 19:30', am: 'Morning: 7.30 is 07:30' },
  },
  'other-time': {
    ask: n => `The house has ${counted(n, 'performance')} on the same day, at a time that the file lacks.`,
    answers: { moved: 'The time has changed', further: 'These are further performances' },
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
  'no-price': {
    ask: n => `Without a price: ${rows(n)}.`,
    answers: { free: 'They cost nothing, and a refund gives nothing back' },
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
    answers: { section: 'They get the first free seats of that section, in whichever row' },
  },
  'no-plan': {
    ask: n => `With a seat, for a performance without a seating plan: ${rows(n)}.`,
    answers: { standing: 'They get standing places' },
  },
  final: {
    ask: () => 'Is this the agency’s final list?',
    answers: { no: 'No, more may come', yes: 'Yes. It counts as in once all its seats are in' },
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
  hall: {
    ask: (n, about) => `Which plan is for ${counted(n, 'performance')}${about ? ` at “${about}”` : ''}?`,
    answers: { none: 'No plan' },
  },
}
