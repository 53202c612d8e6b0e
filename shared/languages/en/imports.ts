import type { Unreadable } from '../../files/unreadable'
import type { Undone } from '../../imports/contract'
import type { ImportKind } from '../../imports/entries'
import type { ImportOutcome } from '../../imports/fates'
import type { ImportField } from '../../imports/file/fields'
import type { WhyStays } from '../../imports/staying'
import type { ShopQuestion } from '../../imports/ticketcd'
import { exportText } from './exports'
import { bytes, count, counted, formatMoney } from './format'
import { fates } from './import-fates'
import { rejected } from './import-rejections'
import { rows } from './import-ticket-questions'
import { questions } from './import-trial'

const newBuyer =
  'If a row has another name, its order passes to that buyer, who may be made anew: if they are one, merge them. Another email address goes into the buyer’s notes.'
const laterConsent =
  'A consent changes only if the file’s answer is later. A no without a date, or with that of the yes, counts from its import.'
/** One row of a programme may cover several performances. */
const entries = (n: number, arePerformances: boolean) =>
  arePerformances ? counted(n, 'performance') : rows(n)
const amount = (n: number, areTickets: boolean) => (areTickets ? counted(n, 'ticket') : rows(n))
const undone = ({ undone: n, restored, forgotten }: Undone, areTickets: boolean) =>
  [
    `${amount(n, areTickets)}.`,
    restored > 0 && `Removed: ${count(n - restored)}. Set back to before the import: ${count(restored)}.`,
    forgotten > 0 &&
      `Also ${counted(forgotten, areTickets ? 'cancelled order' : 'blocked or ended card')}, which the counter and the door then do not know.`,
  ]
    .filter(Boolean)
    .join(' ')
const asList = 'Save the list as CSV, XLSX or ODS.'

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

/** Text for importing and exporting lists. */
export const importsText = {
  title: 'Import and export',
  intro: 'Bring your lists from another system. You see a trial before anything changes.',
  /** The prefix of an imported order's note. */
  oldOrder: (number: string) => `Old order ${number}`,
  agencyOrder: (agency: string, number: string) => `Order ${number} at ${agency}`,
  paidAtAgency: (minor: number, currency: string) =>
    `${formatMoney(minor, currency)} was paid already, at the agency`,
  nobody: 'no name',
  kinds: {
    customers: 'Customers',
    events: 'Performances',
    tickets: 'Sold tickets',
    'gift-cards': 'Gift cards',
    vouchers: 'Vouchers',
  } satisfies Record<ImportKind, string>,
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
      address: 'The email address is wrong or somebody else’s. The person comes in without it.',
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
    waits: (file: string) => `Open or create the hall for “${file}” to preview the import.`,
  },
  sheet: 'Sheet',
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
    houseNumber: 'House number',
    postalCode: 'Postcode',
    city: 'Town',
    county: 'County or state',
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
    weekdays: 'Weekdays of a run, such as “Fri, Sat”',
    doors: 'Doors',
    location: 'Location',
    type: 'Type',
    presenter: 'Promoter',
    description: 'Description',
    capacity: 'Standing places',
    price: 'Price',
    partPrice: 'Price in the section or zone of its heading',
    otherPrice: 'Further price, named by its heading',
    currency: 'Currency',
    status: 'State',
    order: 'Order number',
    barcode: 'Barcode',
    event: 'Performance',
    eventId: 'Number of the performance',
    area: 'Section',
    row: 'Row',
    seat: 'Seat',
    lastSeat: 'Last seat',
    seatId: 'Seat ID',
    priceName: 'Price type',
    people: 'Number of tickets at one price',
    quantity: 'Number of tickets',
    total: 'Sum of the row',
    fee: 'Fee, if the row’s sum has it',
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
    noPresenters: 'Do not pass on to promoters',
    isSingleUse: 'Single use: yes or no',
    isScanned: 'Has come in: yes or no',
    isPaid: 'Paid: yes or no',
    paidBy: 'Payment method',
    isCancelled: 'Cancelled: yes or no',
    soldAt: 'Sold on',
    season: 'Package',
    code: 'Code',
    balance: 'Balance',
    value: 'Value, if there is no balance',
    until: 'Valid until',
    issuedAt: 'Issued on',
    isTest: 'Test card',
    discount: 'Discount',
    percent: 'Percentage off',
    setPrice: 'Set price',
    mode: 'Kind of discount',
    maxUses: 'Uses allowed',
    usesLeft: 'Uses left',
    uses: 'Times used',
    from: 'Valid from',
  } satisfies Record<ImportField, string>,
  trial: 'Trial',
  read: (n: number) => `${rows(n)} read`,
  fates,
  lost: (line: string) => `    No longer valid: ${line}`,
  outweighed: (purposes: string) =>
    `    The file’s answer is not taken, because it is not later: ${purposes}`,
  priceStays: (sum: string) => `    Not taken from the file: ${sum}`,
  changesIn: (fields: string) => `    Changed: ${fields}`,
  differsIn: (fields: string) => `    Different here: ${fields}`,
  ends: 'ends now',
  here: (line: string) => `    Here now: ${line}`,
  unlisted: (n: number) => `Brought by an earlier file, but not in this one: ${counted(n, 'ticket')}`,
  unlistedNext:
    'They stay as they are here, and an agency still owes its own. If they were cancelled or moved to another day, add them to the file with the state “cancelled”. If the guest has come in, or the order was changed here, refund them at the counter instead.',
  deposit: (sum: string) => `deposit of the order ${sum}`,
  exchanged: 'no longer: exchanged for other places, which its order shows',
  splitOff: (n: number) => `${count(n)} of them collected apart, in another order`,
  alsoExchanged: (n: number) => `and ${count(n)} exchanged for other places, which its order shows`,
  draft: 'draft',
  /** The note shown below the rows, keyed by kind and outcome. */
  besides: {
    'tickets kept':
      'The house has refunded, exchanged or changed their orders. If the file is right, change these at the counter.',
    'tickets changed': newBuyer,
    'tickets replaces': newBuyer,
    'tickets noted': 'Each is kept as a cancelled ticket. Its buyer is found or made.',
    'tickets namesake':
      'Their buyers are made anew, because only the name fits. If they are the same, merge them afterwards.',
    'gift-cards noted':
      'They are listed under Gift cards as ended or cancelled. No count of imported rows has them.',
    'gift-cards kept':
      'They were used or changed here, and stay as they are, even if the file blocks them. Check that none was spent in both systems. You can cancel one under Gift cards.',
    'customers changed': `An empty cell deletes nothing, but a new street replaces the whole address. Another town or postcode without a street goes into the notes. ${laterConsent}`,
    'customers kept': `What the house has typed stays. ${laterConsent}`,
    'events kept':
      'A later file changes no price or plan, nor the name or time of what has sold tickets. Change these under Events.',
    'events changed': 'Prices and plans stay as they are here. Only a draft without prices gets the file’s.',
  } as Partial<Record<`${ImportKind} ${ImportOutcome}`, string>>,
  takenAs: (pairs: string) =>
    `These count as price types of the house: ${pairs}. To change one, put its name into the file.`,
  mayChange: 'Your answers above may change this.',
  consent: (purpose: string, isGiven: boolean) => `${purpose}: ${isGiven ? 'yes' : 'no'}`,
  purposes: { newsletter: 'News by e-mail', post: 'Post', telephone: 'Calls', presenters: 'Promoters' },
  uses: (n: number) => counted(n, 'use'),
  tickets: (n: number) => counted(n, 'ticket'),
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
  begin: (n: number, arePerformances: boolean) =>
    n > 0 ? `Import ${entries(n, arePerformances)}` : 'Nothing to import',
  beginNoted: (n: number) => `Keep ${rows(n)} as no longer valid`,
  doneNoted: (n: number) => `Kept as no longer valid: ${rows(n)}.`,
  beginFinal: 'Mark the list as final',
  doneFinal: 'The list is marked as final.',
  progress: (done: number, of: number) => `${count(done)} of ${rows(of)}`,
  stop: 'Stop',
  stopped: 'Stopped. Import the same file again to go on.',
  done: (n: number, arePerformances: boolean) => `Imported: ${entries(n, arePerformances)}.`,
  onPlan: 'Click the row on the plan.',
  proof: {
    title: 'Old and new totals',
    ...exportText.proof,
    changedHere: (n: number, sum: string) =>
      `Of the difference, exchanged, refunded or changed here: ${count(n)} · ${sum}`,
    agrees: 'The house has every valid ticket of the file.',
    differs: 'Rows of the file have stayed out, or the house has changed their tickets since.',
    save: 'Save as CSV',
  },
  agencies: {
    title: 'Agencies',
    about:
      'A quota is an “Agency allocation” hold in the agency’s name. Drop its list above, as often as one comes.',
    owes: (sums: string) => `owes ${sums}`,
    statement: {
      save: 'Save a statement',
    },
    cancelled: 'The performance is cancelled',
    handOut: 'Export the quota',
    state: (held: number, sold: number, sum: string) =>
      `${count(held)} held · ${count(sold)} sold · owes ${sum}`,
    isFinal: 'The final list is in',
    refundedHere: (n: number) => ` · that includes ${counted(n, 'ticket')} which the house has refunded`,
    refunded: {
      open: 'It has refunded…',
      ask: (agency: string, sum: string) =>
        `Has ${agency} refunded ${sum} to the guests of this performance? It then owes that much less.`,
      exchanged: (numbers: string) =>
        ` The house has moved tickets of ${numbers} to or from another date, and the agency may not know. Tell it first: the sum goes by the dates here.`,
      answers: { yes: 'Book as refunded', no: 'Not yet' },
    },
    takeBack: 'Take the quota back',
    ask: (n: number, agency: string) =>
      `${n > 0 ? `Put ${counted(n, 'place')} on sale?` : 'Put on sale what it cancels from now on?'} First stop ${agency} from selling, and read its latest list.`,
  },
  earlier: {
    title: 'Imports so far',
    none: 'Nothing has been imported yet.',
    rows: (made: number, changed: number) => `${count(made)} new, ${count(changed)} changed`,
    partlyBack: 'Taken back in part',
    stayed: (n: number, areTickets: boolean) => `${amount(n, areTickets)} stayed`,
    moreStay: (n: number, areOrders: boolean) =>
      areOrders ? `and ${counted(n, 'more order')}, with their buyers` : `and ${count(n)} more`,
    states: { begun: 'Stopped', done: 'Done', 'taken-back': 'Taken back', other: 'Unknown' },
    takeBack: 'Take back',
    wouldGo: (counts: Undone, areTickets: boolean) =>
      `Would be taken back: ${undone(counts, areTickets)}${areTickets ? ' The customers and performances that it made go too, unless they are in use.' : ''}`,
    ask: (file: string, wouldGo: string, staying: string) =>
      `Take back what “${file}” brought, also what a later file only repeats? ${wouldGo} ${staying}`.trim(),
    answers: { yes: 'Take it back', no: 'Keep it' },
    takenBack: (counts: Undone, areTickets: boolean) => `Taken back: ${undone(counts, areTickets)}`,
    stay: {
      'later-import': 'Staying for as long as a later import’s change to them stays',
      'awaits-order': 'Staying, because an order returns to them if a later import is taken back',
      'changed-here': 'Staying, because they were used or changed here',
      'has-orders': 'Staying, because they have orders, favourites or a place on a waiting list',
      'address-taken': 'Staying, because somebody else has their earlier email address',
      'has-paid': 'Staying, because they have paid for an order',
      'has-tickets': 'Staying, because they have tickets',
      'priced-here': 'Staying, because their prices were changed here',
      'came-in': 'Staying, because the guests have come in',
      'places-gone': 'Staying, because their earlier places are taken or their performance has changed',
      'buyer-gone': 'Staying, because their earlier buyer was removed, erased or merged since',
      renewed: 'Staying, because they were renewed into another package',
    } satisfies Record<WhyStays, string>,
  },
  out: {
    title: 'Export',
    about: 'Each file has the shape that the import reads.',
    everything: 'Export everything',
  },
}
