import type { Unreadable } from '../../files/unreadable'
import type { Fate } from '../../imports/contract'
import type { Kind } from '../../imports/entries'
import type { Field } from '../../imports/file/fields'
import type { AnswerTo, QuestionId, RejectionReason } from '../../imports/file/reading'
import type { ShopQuestion } from '../../imports/ticketcd'
import { bytes, count, counted } from './format'

/** `ask` takes the number of rows that the question concerns, and the value that it is about. */
type Questions = {
  [Id in QuestionId]: { ask(n: number, about?: string): string; answers: Record<AnswerTo<Id>, string> }
}

const rows = (n: number) => counted(n, 'row')
const asList = 'Save the list as CSV, XLSX or ODS.'

const questions: Questions = {
  'date-order': {
    ask: () => 'These dates can mean two days. Which comes first?',
    answers: { 'day-first': 'The day: 04/05 is 4 May', 'month-first': 'The month: 04/05 is 5 April' },
  },
  sums: {
    ask: () => 'A total in the file differs from its rows. Rows may be missing.',
    answers: { rows: 'Go by the rows' },
  },
  sheets: { ask: () => 'Only one sheet is read. Import these separately:', answers: { ignore: 'Not read' } },
  'unread-columns': { ask: n => `${counted(n, 'column')} without a field:`, answers: { ignore: 'Not read' } },
  'telling-columns': {
    ask: () => 'These columns may say that a row no longer holds. If so, choose their field on the left.',
    answers: { none: 'Not read: every row comes in as valid' },
  },
  unticked: {
    ask: n => `With nothing under “Paid”: ${rows(n)}. What are they?`,
    answers: { unpaid: 'Reserved, not paid', paid: 'Paid' },
  },
  'part-paid': {
    ask: n => `Paid less than the price: ${rows(n)}. What are they?`,
    answers: { unpaid: 'Reservations: enter their deposits here afterwards', paid: 'Paid in full' },
  },
  'other-day': {
    ask: n => `The house has ${counted(n, 'performance')} of these productions on a day that the file lacks.`,
    answers: { further: 'These are further performances', moved: 'The day has changed' },
  },
  twice: { ask: n => `In the file more than once: ${count(n)}.`, answers: { once: 'Each comes in once' } },
  'shared-address': {
    ask: n => `With the e-mail address of an earlier row: ${count(n)}.`,
    answers: { first: 'The first keeps it; the others have it in their notes' },
  },
  'odd-details': {
    ask: n => `With a further or unusable address, number or language: ${count(n)}.`,
    answers: { notes: 'It goes into their notes' },
  },
  subscribed: {
    ask: n =>
      `This looks like a newsletter’s list of ${counted(n, 'subscriber')}. Have they agreed to news by e-mail?`,
    answers: { yes: 'Yes, they have', unknown: 'Record no answer' },
  },
  'lost-zeros': {
    ask: n => `Shorter than the others: ${counted(n, 'code')}. Has a spreadsheet dropped zeros in front?`,
    answers: { keep: 'No, they are printed like this', pad: 'Yes, put the zeros back' },
  },
  ended: {
    ask: n => `Past their end: ${count(n)}.`,
    answers: { 'leave-out': 'Leave them out', bring: 'Bring them in, without an end' },
  },
  unusable: {
    ask: n => `Used up, or only a test: ${count(n)}.`,
    answers: { 'leave-out': 'Left out. One that an earlier file brought ends here too' },
  },
  'plain-discount': {
    ask: () => 'These discounts are plain numbers. What do they mean?',
    answers: { amount: 'An amount off', percent: 'A percentage off' },
  },
  past: {
    ask: n => `Already over: ${counted(n, 'performance')}.`,
    answers: { bring: 'Bring them in, as history', 'leave-out': 'Leave them out' },
  },
  'on-sale': {
    ask: n => `With places and a price: ${counted(n, 'performance')}. Put them on sale?`,
    answers: { yes: 'Yes, at once', draft: 'No, keep them as drafts' },
  },
  drafts: {
    ask: n => `Drafts, or without a price or places: ${counted(n, 'performance')}.`,
    answers: { draft: 'They are drafts; finish them under Events' },
  },
  status: {
    ask: (n, about) => `What does “${about}” mean, in ${rows(n)}?`,
    answers: { paid: 'Paid', unpaid: 'Reserved, not paid', cancelled: 'Cancelled' },
  },
  'code-status': {
    ask: (n, about) => `What does “${about}” mean, in ${rows(n)}?`,
    answers: { valid: 'They can be used', cancelled: 'They are blocked' },
  },
  withdrawn: {
    ask: n => `Cancelled or blocked: ${count(n)}.`,
    answers: {
      withdraw:
        'They do not come in. Those that an earlier file brought are withdrawn, unless they were used or changed here',
    },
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
      whole: 'This file is right: those that it lacks are cancelled',
      adds: 'This file only adds tickets',
    },
  },
  cancelled: {
    ask: n => `Cancelled, refunded or never collected: ${rows(n)}.`,
    answers: { 'no-seat': 'They take no seat, unless their order has been changed here' },
  },
  unpaid: {
    ask: n => `Not paid: ${rows(n)}.`,
    answers: { reservations: 'They are reservations, kept until the start' },
  },
  'no-price': {
    ask: n => `Without a price: ${rows(n)}.`,
    answers: { free: 'They cost nothing, and a refund gives nothing back' },
  },
  undated: {
    ask: n => `Without a date of sale: ${rows(n)}.`,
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
  'no-plan': {
    ask: n => `With a seat, for a performance without a seating plan: ${rows(n)}.`,
    answers: { standing: 'They get standing places' },
  },
  final: {
    ask: () => 'Is this the agency’s final list?',
    answers: { no: 'No, more may come', yes: 'Yes, it sells no more' },
  },
  unsold: {
    ask: n => `Without a barcode, an order or a buyer: ${rows(n)}.`,
    answers: { 'leave-out': 'The agency has not sold them', sold: 'They are sold' },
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
      `${counted(n, 'seat')}${about ? ` of “${about}”` : ''} cannot be found on the plan. Which row is it?`,
    answers: { none: 'Not chosen: they cannot come in', free: 'Give them any free seats' },
  },
  'no-seat': {
    ask: (n, about) => `Without a seat: ${rows(n)}${about ? ` of “${about}”` : ''}. Where do they go?`,
    answers: { note: 'They are no tickets: note them on their orders', free: 'On any free seats' },
  },
  hall: {
    ask: (n, about) => `Which plan is for ${counted(n, 'performance')}${about ? ` at “${about}”` : ''}?`,
    answers: { none: 'No plan' },
  },
}

const rejected: Record<RejectionReason, (value: string, buyer: string, other: string) => string> = {
  cut: () => 'The file breaks off in this row. Save or download it again.',
  'more-cells': value => `It has more cells than there are headings, such as “${value}”.`,
  'no-name': () => 'It has no name.',
  'no-code': () => 'It has no code.',
  'no-time': value => `“${value}” has no time of day, or more than one.`,
  date: value => (value ? `“${value}” is no whole date.` : 'It has no date.'),
  'time-order': value => `“${value}” lies on the wrong side of the start.`,
  'no-balance': () => 'Its balance is empty. Type what is left on the card, also if that is 0.',
  'only-for': value => `It is limited by “${value}”, which an import cannot keep. Make it under Vouchers.`,
  sum: value => (value ? `“${value}” is no sum in this currency, or can mean two.` : 'It has no sum.'),
  number: value => `“${value}” is no whole number.`,
  'yes-no': value => `“${value}” is neither yes nor no.`,
  spoiled: value =>
    `A spreadsheet has spoiled the code “${value}”. Export the file again, and do not open it.`,
  'other-values': value => `An earlier row has the code “${value}” with other values.`,
  'no-performance': value =>
    value ? `The house has no performance “${value}”.` : 'It names no performance.',
  'which-date': value => `“${value}” has several dates, and no column says which.`,
  'no-seat': value => `The plan has no seat “${value}”, or more than one.`,
  counts: value =>
    `Its seats or barcodes do not fit its ${value} tickets. Each ticket needs its own, and a row takes up to 2,000.`,
  'seat-taken': (seat, buyer, other) => `${seat}: wanted for ${buyer}, but taken by ${other}.`,
  'code-taken': (code, buyer, other) => `The barcode “${code}” of ${buyer} is also on a ticket of ${other}.`,
  full: (place, buyer) => `${place}: no place is free for ${buyer}.`,
  'no-places': place =>
    `${place}: the performance has no such place. Give it a plan or standing places first.`,
  'called-off': place => `${place}: the performance is cancelled.`,
  currency: place => `${place}: the performance is sold in another currency.`,
  unfit: value => `“${value}” is too long, or is not allowed here.`,
}

const unreadable: Partial<Record<Unreadable, (figure: number) => string>> = {
  empty: () => 'The file is empty.',
  'too-large': most => `The file is larger than ${bytes(most)}. Split it.`,
  'unpacks-too-large': most => `The file unpacks to more than ${bytes(most)}. Save it as CSV.`,
  'too-many-seats': () => 'The file has more than 120,000 rows or 3 million cells. Split it.',
  archive: () => 'This is an archive of several files. Unpack it, and import each file.',
  'old-workbook': () => `This is an old or a password-protected Office file. ${asList}`,
  broken: () => 'The file is damaged or incomplete. Save or download it again.',
  'open-quote': line => `A quotation mark in line ${count(line)} is never closed. The file may be cut off.`,
}

/** Lists from another system, in and out. */
export const importsText = {
  title: 'Import and export',
  intro: 'Bring your lists from another system. You see a trial before anything changes.',
  /** The type of a performance whose file names none. */
  usualType: 'Event',
  /** Stands for the seller of what the house’s earlier system sold. */
  soldBefore: 'Sold before',
  nobody: 'no name',
  kinds: {
    customers: 'Customers',
    events: 'Performances',
    tickets: 'Sold tickets',
    'gift-cards': 'Gift cards',
    vouchers: 'Vouchers',
  } satisfies Record<Kind, string>,
  invitation: 'Drop a file here, or paste cells from a spreadsheet',
  forms:
    'Customers, performances, sold tickets, gift cards or vouchers, as CSV, XLSX or ODS. A programme may be a calendar file.',
  choose: 'Choose a file',
  example: 'Try an example',
  pasted: 'Pasted cells',
  unreadable,
  noList: `This is no list. ${asList}`,
  unknown: 'The headings do not say what this is a list of. Choose it.',
  shop: {
    title: 'TickETCD’s data',
    tooLarge:
      'This is TickETCD’s data, and too large for this page. An admin brings it in with the command “ticketcd-box-office import FILE”.',
    unreadable: 'The file is cut off, or is not TickETCD’s data. Save it again.',
    known: 'The house has all of it already.',
    has: (users: number, events: number, purchases: number) =>
      `${counted(users, 'customer')}, ${counted(events, 'event')}, ${counted(purchases, 'purchase')}`,
    unclear: (n: number) => `Lines that do not add up: ${count(n)}`,
    why: {
      unreadable: 'It cannot be read, and is left out.',
      'unknown-key': 'TickETCD has no such entry. It is left out.',
      twice: 'It comes again further down, and that one counts.',
      address: 'The e-mail address is wrong or somebody else’s. The person comes in without it.',
      'unknown-user': 'Its user is not in the file. It is left out.',
      'unknown-event': 'Its event is not in the file. It is left out.',
      'unknown-type': 'Its ticket type is not in the file. It is left out.',
      oversold: 'More tickets were bought than there are. That purchase is left out.',
      count: 'The number of free tickets does not fit the purchases.',
      'known-event': 'The house has this event already. Its new purchases are left out.',
    } satisfies Record<Exclude<ShopQuestion, 'date-order'>, string>,
    begin: 'Import',
    done: 'Imported. Everybody came in as a customer. Delete the file if it holds passwords.',
    takenBack: 'Taken back.',
    builtOn:
      'Nothing was taken back, because some of its events, orders or customers were used or changed since.',
  },
  plan: {
    is: 'This is a hall’s plan.',
    chooseHall: 'Choose its hall',
    waits: (file: string) => `Open the hall that “${file}” is for, or make a new one. Its trial follows.`,
  },
  listOf: 'This is a list of',
  writtenBy: (system: string) => `Written by ${system}`,
  notChosen: 'Choose…',
  columns: 'Columns',
  column: (n: number) => `Column ${count(n)}`,
  notRead: 'Not read',
  missing: (fields: string) => `Choose the column for: ${fields}.`,
  fields: {
    oldId: 'Number in the old system',
    name: 'Name',
    firstName: 'First name',
    middleName: 'Middle name',
    lastName: 'Last name',
    company: 'Company',
    email: 'E-mail',
    phone: 'Telephone',
    address: 'Street or address',
    postalCode: 'Postcode',
    city: 'Town',
    country: 'Country',
    language: 'Language',
    accessNeeds: 'Access needs',
    notes: 'Notes',
    newsletter: 'News by e-mail: yes or no',
    newsletterAt: 'News by e-mail: when',
    newsletterSource: 'News by e-mail: source',
    leftAt: 'Unsubscribed on',
    post: 'Post: yes or no',
    postAt: 'Post: when',
    postSource: 'Post: source',
    telephone: 'Calls: yes or no',
    telephoneAt: 'Calls: when',
    telephoneSource: 'Calls: source',
    presenters: 'Promoters: yes or no',
    presentersAt: 'Promoters: when',
    presentersSource: 'Promoters: source',
    production: 'Production',
    start: 'Date',
    time: 'Time',
    end: 'End',
    doors: 'Doors',
    location: 'Location',
    type: 'Type',
    presenter: 'Promoter',
    description: 'Description',
    capacity: 'Standing places',
    price: 'Price',
    currency: 'Currency',
    status: 'State',
    order: 'Order number',
    barcode: 'Barcode',
    event: 'Performance',
    eventId: 'Number of the performance',
    area: 'Section',
    row: 'Row',
    seat: 'Seat',
    seatId: 'Seat ID',
    priceName: 'Price type',
    quantity: 'Number of tickets',
    total: 'Sum of the row',
    refunded: 'Refunded sum',
    paidSum: 'Sum paid',
    outstanding: 'Still to pay',
    spent: 'Used: sum, yes or date',
    isActive: 'Active: yes or no',
    onlyFor: 'Only for',
    isOptedOut: 'Do not contact',
    noEmail: 'Do not e-mail',
    noPost: 'Do not send post',
    noCalls: 'Do not call',
    isSingleUse: 'Single use: yes or no',
    isPaid: 'Paid: yes or no',
    isCancelled: 'Cancelled: yes or no',
    soldAt: 'Sold on',
    season: 'Package',
    code: 'Code',
    balance: 'Balance',
    value: 'Value, if there is no balance',
    until: 'Valid until',
    isTest: 'Test card',
    discount: 'Discount',
    percent: 'Percentage off',
    setPrice: 'Set price',
    mode: 'Kind of discount',
    maxUses: 'Uses allowed',
    uses: 'Times used',
    from: 'Valid from',
  } satisfies Record<Field, string>,
  trial: 'Trial',
  read: (n: number) => `${rows(n)} read`,
  fates: {
    new: 'New',
    namesake: 'New, beside somebody of the same name',
    changed: 'Changed or completed',
    replaces: 'These stay, and their orders lose the tickets that this file lacks',
    same: 'Here already',
    kept: 'Different here, and left as they are',
    'unpaid-here': 'Paid in the file, but their reservation was changed here: check the payment',
    'came-in': 'Cancelled in the file, but the guest has come in: they stay sold',
    'beyond-quota': 'New, but not in the agency’s quota: they take places of the house',
    void: 'Cancelled or over, and not here',
    refused: 'Without room here',
  } satisfies Record<Fate, string>,
  worth: (sums: string) => `Worth ${sums}`,
  asRead: 'The first rows, as they were understood',
  questions,
  notAnswered: 'Please answer',
  rejectedTitle: (n: number) => `${rows(n)} cannot come in`,
  rejected,
  atLine: (line: number, why: string) => `Line ${count(line)}: ${why}`,
  more: (n: number) => `And ${count(n)} more.`,
  without: 'Import the others all the same',
  cancel: 'Cancel',
  begin: (n: number) => (n > 0 ? `Import ${rows(n)}` : 'Nothing to import'),
  progress: (done: number, of: number) => `${count(done)} of ${rows(of)}`,
  stop: 'Stop',
  stopped: 'Stopped. Import the same file again to go on.',
  done: (n: number) => `Imported: ${rows(n)}.`,
  onPlan: 'Click the row on the plan.',
  proof: {
    title: 'Old and new totals',
    headings: [
      'Performance',
      'Old tickets',
      'Old total',
      'New tickets',
      'New total',
      'Tickets, difference',
      'Difference',
    ],
    agrees: 'The house has every valid ticket of the file.',
    differs: 'The house lacks tickets of the file, or has changed them since.',
    save: 'Save as CSV',
    fileName: 'proof',
  },
  agencies: {
    title: 'Agencies',
    about:
      'A quota is a hold for “Another seller” in the agency’s name. Drop its list above, as often as one comes.',
    owes: (sums: string) => `owes ${sums}`,
    handOut: 'Export the quota',
    state: (held: number, sold: number, sum: string) =>
      `${count(held)} held · ${count(sold)} sold for ${sum}`,
    isFinal: 'The final list is in',
    takeBack: 'Take the quota back',
    ask: (n: number, agency: string) =>
      `Put ${counted(n, 'place')} on sale? First stop ${agency} from selling, and read its latest list.`,
  },
  earlier: {
    title: 'Imports so far',
    none: 'Nothing has been imported yet.',
    rows: (made: number, changed: number) => `${count(made)} new, ${count(changed)} changed`,
    states: { begun: 'Stopped', done: 'Done', 'taken-back': 'Taken back', other: 'Unknown' },
    takeBack: 'Take back',
    ask: (file: string) => `Take back all that “${file}” brought? What was used since stays.`,
    answers: { yes: 'Take it back', no: 'Keep it' },
    takenBack: (n: number, areTickets: boolean) =>
      `Taken back: ${areTickets ? counted(n, 'ticket') : rows(n)}.`,
    stay: 'These were used or changed since, and stay:',
  },
  out: {
    title: 'Export',
    about: 'Each file has the shape that the import reads.',
    everything: 'Export everything',
    fileName: 'export',
  },
}
