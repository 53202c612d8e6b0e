import { count, counted } from './format'
import { type ImportQuestionTexts, rows, ticketQuestions } from './import-ticket-questions'

/** The questions in the import preview. */
export const questions: ImportQuestionTexts = {
  ...ticketQuestions,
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
  'other-day': {
    ask: n => `The house has ${counted(n, 'performance')} of these productions on a day that the file lacks.`,
    answers: { further: 'These are further performances', moved: 'The day has changed' },
  },
  'as-above': {
    ask: n => `With empty cells where the row above has its order or performance: ${rows(n)}.`,
    answers: { above: 'They are as the row above', alone: 'They stand alone' },
  },
  'no-year': {
    ask: n => `Without a year: ${counted(n, 'date')}.`,
    answers: { next: 'Each is the next such day, or for a card the next after its issue' },
  },
  'day-or-year': {
    ask: n => `With a month and one number as their end: ${counted(n, 'code')}. What is the number?`,
    answers: {
      day: 'The day: Feb 28 is the first 28 February after its issue, or else the next',
      year: 'The year: Feb 28 is the end of February 2028',
    },
  },
  'day-or-sum': {
    ask: n => `With a use that may be a day or a sum: ${counted(n, 'gift card')}. What is it?`,
    answers: { day: 'The day on which the card was used up', sum: 'The sum that was spent' },
  },
  'days-off': {
    ask: n => `With a note that leaves out weekdays: ${rows(n)}.`,
    answers: { without: 'They are runs without those days' },
  },
  'event-notes': {
    ask: n => `With a note: ${rows(n)}. Check their days, times and prices.`,
    answers: { ignore: 'The notes do not come in. Put what matters into its column' },
  },
  paired: {
    ask: n => `With as many times as days: ${rows(n)}. How do they go together?`,
    answers: { pairs: 'The first day has the first time, and so on', each: 'Each day has all the times' },
  },
  'odd-balance': {
    ask: n => `With a balance that is not their value less what was used: ${counted(n, 'gift card')}.`,
    answers: { balance: 'They come in with that balance' },
  },
  'sold-out': {
    ask: n => `Called sold out: ${rows(n)}.`,
    answers: { free: 'Their places are free here until you import their sold tickets' },
  },
  'just-past': {
    ask: n => `Without a year, and only just past: ${counted(n, 'date')}.`,
    answers: { past: 'They are over', next: 'They are almost a year from now' },
  },
  'day-number': {
    ask: n => `With a number in its place: ${counted(n, 'date')}.`,
    answers: { date: 'It is read as a spreadsheet counts days' },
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
  'not-listed': {
    ask: n =>
      `On sale here, but not among the file’s dates of their production: ${counted(n, 'performance')}.`,
    answers: { stay: 'They stay on sale' },
  },
  'other-currency': {
    ask: n => `In another currency than the house’s: ${counted(n, 'gift card')}.`,
    answers: { kept: 'They pay only for what is sold in that currency' },
  },
  'sold-in': {
    ask: n => `With a price in another currency than the house’s: ${counted(n, 'performance')}.`,
    answers: { kept: 'They are sold in that currency' },
  },
  'over-spent': {
    ask: n => `Used for more than their value: ${counted(n, 'gift card')}.`,
    answers: { empty: 'They come in empty' },
  },
  'over-value': {
    ask: n => `With a balance above their value: ${counted(n, 'gift card')}.`,
    answers: { balance: 'They come in with that balance' },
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
  consent: {
    ask: (n, about) => `“${about}” is neither yes nor no, in ${counted(n, 'consent')}.`,
    answers: { none: 'Record no answer', yes: 'They are a yes', no: 'They are a no' },
  },
  'consent-notes': {
    ask: n =>
      `With a yes and a note: ${rows(n)}. The till knows only the usual words for a no, so read these.`,
    answers: { kept: 'These notes change no answer. If one should, type a no into the file' },
  },
  'noted-no': {
    ask: n => `With a note that may forbid contact: ${counted(n, 'customer')}.`,
    answers: { no: 'It is a no: to what it rules out, or else to everything', note: 'It is only a note' },
  },
  'noted-of-other': {
    ask: (_, about) => `Does the note “${about}” say that the customer has died?`,
    answers: { note: 'No, it is only a note', no: 'Yes: do not contact them' },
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
    ask: n => `With the email address of an earlier row: ${count(n)}.`,
    answers: { first: 'The first keeps it; the others have it in their notes' },
  },
  'odd-details': {
    ask: n => `With a further or unusable address, number or language, or a long source: ${count(n)}.`,
    answers: { notes: 'It goes into their notes' },
  },
  subscribed: {
    ask: n =>
      `This looks like a newsletter’s list of ${counted(n, 'subscriber')}. Have they agreed to news by email?`,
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
    ask: (n, about) => `Past their end${about ? `, with the note “${about}”` : ''}: ${count(n)}.`,
    answers: {
      'leave-out': 'They are worth nothing',
      bring: 'Bring them in, without an end',
    },
  },
  unusable: {
    ask: n => `Used up, or only a test: ${count(n)}.`,
    answers: {
      'leave-out':
        'Left out. One that an earlier file brought ends here too, unless it was used or changed here',
    },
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
    ask: n => `With prices, but without the places that they are for: ${counted(n, 'performance')}.`,
    answers: { draft: 'New ones come in without prices. To choose a plan here, publish its hall first' },
  },
  'plan-counts': {
    ask: n => `With a plan and a number of places: ${counted(n, 'performance')}.`,
    answers: { plan: 'They get all places of the plan. To sell fewer, hold the others under House seats' },
  },
  'other-parts': {
    ask: n => `With prices that do not fit the price zones of their plan: ${counted(n, 'performance')}.`,
    answers: {
      draft:
        'They come in without prices. Each zone needs one price: change the file’s columns, or the hall’s zones',
    },
  },
  dearer: {
    ask: n => `With a reduced price above a zone’s full price: ${counted(n, 'performance')}.`,
    answers: { kept: 'It holds in all zones. Lower it for that zone under Events' },
  },
  'other-name': {
    ask: n =>
      `The house has ${counted(n, 'performance')} at the same time, under a name that the file lacks.`,
    answers: { moved: 'The name has changed', further: 'These are further performances' },
  },
  'zero-limit': {
    ask: n => `With 0 as their limit: ${counted(n, 'voucher')}. How often may each be used?`,
    answers: { any: 'Any number of times', none: 'Not at all' },
  },
  drafts: {
    ask: n => `Drafts, or without a price or places: ${counted(n, 'performance')}.`,
    answers: { draft: 'They are drafts, unless they stay on sale as said above; finish them under Events' },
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
    ask: () => 'Are these times before noon, or after?',
    answers: { pm: 'Afternoon or evening (pm)', am: 'Morning (am)' },
  },
  'other-time': {
    ask: n => `The house has ${counted(n, 'performance')} on the same day, at a time that the file lacks.`,
    answers: { moved: 'The time has changed', further: 'These are further performances' },
  },
  hall: {
    ask: (n, about) => `Which plan is for ${counted(n, 'performance')}${about ? ` at “${about}”` : ''}?`,
    answers: { none: 'No plan' },
  },
}
