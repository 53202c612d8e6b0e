import type { Unreadable } from '../../halls/files/unreadable'
import type { Fate } from '../../imports/contract'
import type { Kind } from '../../imports/entries'
import type { Field } from '../../imports/file/fields'
import type { AnswerTo, QuestionId, RejectionReason } from '../../imports/file/reading'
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
    ask: n => `Cancelled, used up or only a test: ${count(n)}.`,
    answers: { 'leave-out': 'Left out' },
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
  hall: {
    ask: (n, about) => `Which plan is for ${counted(n, 'performance')}${about ? ` at “${about}”` : ''}?`,
    answers: { none: 'No plan' },
  },
}

const rejected: Record<RejectionReason, (value: string) => string> = {
  cut: () => 'The file breaks off in this row. Save or download it again.',
  'more-cells': value => `It has more cells than there are headings, such as “${value}”.`,
  'no-name': () => 'It has no name.',
  'no-code': () => 'It has no code.',
  'no-time': value => `“${value}” has no time of day.`,
  date: value => (value ? `“${value}” is no date, or does not fit the start.` : 'It has no date.'),
  sum: value => (value ? `“${value}” is no sum in this currency, or can mean two.` : 'It has no sum.'),
  number: value => `“${value}” is no whole number.`,
  'yes-no': value => `“${value}” is neither yes nor no.`,
  spoiled: value =>
    `A spreadsheet has spoiled the code “${value}”. Export the file again, and do not open it.`,
  'other-values': value => `An earlier row has the code “${value}” with other values.`,
  unfit: value => `“${value}” is too long, or is not allowed here.`,
}

const unreadable: Partial<Record<Unreadable, (figure: number) => string>> = {
  empty: () => 'The file is empty.',
  'too-large': most => `The file is larger than ${bytes(most)}. Split it.`,
  'unpacks-too-large': most => `The file unpacks to more than ${bytes(most)}. Save it as CSV.`,
  'too-many-seats': () => 'The file has more than 120,000 rows or 3 million cells. Split it.',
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
  kinds: {
    customers: 'Customers',
    events: 'Performances',
    'gift-cards': 'Gift cards',
    vouchers: 'Vouchers',
  } satisfies Record<Kind, string>,
  invitation: 'Drop a file here, or paste cells from a spreadsheet',
  forms:
    'Customers, performances, gift cards or vouchers, as CSV, XLSX or ODS. A programme may be a calendar file.',
  choose: 'Choose a file',
  pasted: 'Pasted cells',
  unreadable,
  noList: `This is no list. ${asList}`,
  elsewhere: {
    tickets: 'This looks like a list of sold tickets. They cannot be imported yet, but their buyers can.',
    plan: 'This looks like a list of seats. Import it in the hall’s plan, under Halls.',
    unknown: 'The headings do not say what this is a list of. Choose it.',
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
    same: 'Here already',
    kept: 'Different here, and left as they are',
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
  earlier: {
    title: 'Imports so far',
    none: 'Nothing has been imported yet.',
    rows: (made: number, changed: number) => `${count(made)} new, ${count(changed)} changed`,
    states: { begun: 'Stopped', done: 'Done', 'taken-back': 'Taken back', other: 'Unknown' },
    takeBack: 'Take back',
    ask: (file: string) => `Take back all that “${file}” brought? What was used since stays.`,
    answers: { yes: 'Take it back', no: 'Keep it' },
    takenBack: (n: number) => `Taken back: ${rows(n)}.`,
    stay: 'These were used or changed since, and stay:',
  },
  out: {
    title: 'Export',
    about: 'Each file has the shape that the import reads.',
    everything: 'Export everything',
    fileName: 'export',
  },
}
