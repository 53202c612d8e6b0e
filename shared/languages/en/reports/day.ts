import { drawerPaperText } from '../drawers/papers'
import { bookings } from '../exports/bookings'
import { count, counted, listOf } from '../format'

/** The subject of a finding. `sum` is unsigned, and `isLess` indicates a shortfall. */
export interface DayFinding {
  of: string
  sum: string
  isLess: boolean
  day: string
}

const shortOrOver = ({ sum, isLess }: DayFinding) => `${sum} ${isLess ? 'short' : 'over'}`
const finding = (says: (about: DayFinding) => string, next: string) => ({ says, next })

/** Text for the daily reconciliation page. */
export const dayPageText = {
  title: 'Was the day right?',
  about: 'All shifts of one business day, compared with its orders.',
  day: 'Business day',
  earlier: 'The day before (Alt+Page Up)',
  later: 'The day after (Alt+Page Down)',
  print: 'Print',
  lastWithSales: 'The last day with sales before today',
  toBookings: 'Booking lines of this day',
  toDrawers: 'Go to Cash drawer',
  difference: 'Difference',
  drawer: drawerPaperText.drawerNamed,
  signatures: ['Date, prepared by', 'Date, checked by'],
  findings: {
    unclosed: finding(
      ({ of, day }) => `Nobody has closed the shift of drawer ${of} from ${day}.`,
      'Count its cash and close it.',
    ),
    disagrees: finding(
      ({ of, sum, isLess }) => `The orders have ${sum} ${isLess ? 'less' : 'more'} than Z report ${of}.`,
      'Do not sign. Ask an admin to run the integrity check.',
    ),
    card: finding(
      ({ of }) => `The card payment of order ${of} still waits for its answer.`,
      'Answer it at the counter before you sign: it may add to the takings.',
    ),
    difference: finding(
      about => `The cash of Z report ${about.of} is ${shortOrOver(about)}.`,
      'View the shift and ask its cashier. Approve it to accept the difference.',
    ),
    reopened: finding(
      ({ of, day }) =>
        `The shift of drawer ${of} from ${day} may be incomplete since the restore or take-over. It may already have a Z report on paper.`,
      'If its till can come back, start that first. Otherwise count what is in the drawer now, and close it.',
    ),
    restoredDifference: finding(
      about =>
        `The cash of Z report ${about.of} is ${shortOrOver(about)}, by figures that may be incomplete.`,
      'This need not be anybody’s mistake. Correct the safe only if the till will not come back: see “After a restore” in the manual.',
    ),
    recovered: finding(
      ({ of, sum, isLess }) =>
        `After Z report ${of} was closed, a till brought back ${isLess ? 'refunds' : 'takings'} of ${sum}.`,
      'They are in the day’s figures, and need no correction.',
    ),
    restored: finding(
      ({ of }) =>
        `The shift of Z report ${of} may be incomplete since the restore or take-over. It may already have a Z report on paper.`,
      'Keep both reports together, and book their receipts only once.',
    ),
    safe: finding(
      about => `The safe was counted, and is ${shortOrOver(about)}.`,
      'Check the movements since its last count. Its Z report stands among the shifts below.',
    ),
    machine: finding(
      ({ of, sum, isLess }) =>
        `The card terminal at ${of} has ${sum} ${isLess ? 'less' : 'more'} than the orders.`,
      'Compare its slips with the orders, and correct a payment that was booked the wrong way.',
    ),
    alone: finding(
      ({ of }) => `${counted(Number(of), 'payout was', 'payouts were')} made without a supervisor.`,
      'Read each reason below, and approve it.',
    ),
    uncounted: finding(
      ({ sum, isLess }) =>
        `On balance, ${sum} in cash was ${isLess ? 'paid out' : 'taken'} without a shift, so nobody has counted it.`,
      'Count it by hand. To have all cash counted, require shifts under Manage → Tax and fees.',
    ),
    balanced: finding(
      () => 'Cash was taken and paid out without a shift, in equal sums. It is on no Z report.',
      'To have all cash counted, require shifts under Manage → Tax and fees.',
    ),
    going: finding(
      ({ of }) => `The day is not over: ${counted(Number(of), 'shift is', 'shifts are')} still to be closed.`,
      'A drawer is compared once its shift is closed.',
    ),
    due: finding(({ sum }) => `${sum} is still due back to customers.`, 'The report “Due back” lists them.'),
    unapproved: finding(
      ({ of }) =>
        `Everything adds up. ${counted(Number(of), 'shift waits', 'shifts wait')} for your approval.`,
      'Alt+A approves the next one.',
    ),
    waiting: finding(
      ({ of }) => `${counted(Number(of), 'shift waits', 'shifts wait')} for your approval.`,
      'Alt+A approves the next one.',
    ),
    raised: finding(
      about =>
        `Z report ${about.of} is approved, but later bookings have raised its difference. Its cash is now ${shortOrOver(about)}.`,
      'The approval may be older. Check the corrections and rebooked payments on that Z report’s page.',
    ),
    accepted: finding(
      about => `Z report ${about.of} is approved. Its cash is ${shortOrOver(about)}.`,
      'The difference has its own booking line. Nothing is left to do.',
    ),
    right: finding(() => 'Everything adds up.', 'Nothing is left to do.'),
    corrected: finding(
      ({ of, sum, isLess }) =>
        `A correction of Z report ${of} has ${isLess ? `taken ${sum} out of` : `put ${sum} into`} the safe.`,
      '',
    ),
    safeCorrected: finding(
      ({ sum, isLess }) =>
        `A correction of the safe’s count has ${isLess ? `taken ${sum} out of it` : `put ${sum} into it`}.`,
      '',
    ),
    rebooked: finding(
      ({ of, sum, isLess }) =>
        `On balance, ${sum} of Z report ${of} was later booked from ${isLess ? 'card to cash' : 'cash to card'}.`,
      '',
    ),
    carried: finding(
      ({ of, sum }) =>
        `The total of the card terminal at ${of} included ${sum}, exactly what a second till took by card.`,
      'That is right if the terminal was carried from one till to the other.',
    ),
    afterCount: finding(
      ({ of, sum, isLess }) =>
        `After the card terminal at ${of} was counted, ${sum} was ${isLess ? 'paid back to cards' : 'taken by card'} there, on balance.`,
      '',
    ),
    empty: finding(() => 'No money moved on this day.', ''),
  },
  totals: {
    all: 'Money received',
    cash: 'Cash',
    cards: 'Cards',
    other: 'Transfers and other',
    byAgencies: (sum: string) => `Beside this, agencies have refunded ${sum}. The shifts below include that.`,
    byGiftCard: (sum: string) =>
      `Beside this, gift cards less the refunds onto them: ${sum}. The shifts below include that.`,
    difference: 'Cash difference',
  },
  alone: {
    title: 'Without a supervisor',
    refund: (number: string) => `Refund, ${number}`,
    cashOut: 'Cash out',
  },
  shifts: {
    title: 'Shifts',
    shift: 'Shift',
    taken: 'All payments',
    counted: 'Cash counted',
    status: 'State',
    report: (z: number) => `Z ${z}`,
    states: { open: 'Open', paused: 'Paused', counting: 'To be closed' },
    approve: 'Approve',
    recounted: (sums: string[]) => `Counted ${sums.join(', then ')}`,
    changed: (what: string, figures: string[]) => `${what}: ${figures.join(', then ')}`,
    without: 'Without a shift',
    recovered: (z: number) => `Brought back after Z ${z}`,
    spotCounted: (difference: string) => `Spot count, difference ${difference}`,
    voids: (n: number, sum: string) => `${counted(n, 'void')}, ${sum}`,
    openings: (n: number) => `${counted(n, 'opening')} without a sale`,
    notApproved: 'Not approved',
    approvedBy: (name: string) => `Approved by ${name}`,
    none: 'No shift was opened.',
  },
  cards: {
    title: 'Cards by till',
    booked: 'Booked',
    machine: 'Card terminal',
    later: (sum: string) => `${sum} after the count, not compared`,
    none: 'Nobody paid by card.',
  },
  withoutShift: { title: 'Without a shift: taken, less paid out', none: 'Nothing.' },
  movements: {
    doubt: (z: number, sum: string) =>
      `Z report ${z} is approved. Reversing this correction changes its difference by ${sum}. Reverse it?`,
    answers: { yes: 'Yes, reverse it', no: 'Keep it' },
    ofZ: (z: number) => `Z report ${z}`,
    title: 'Movements',
    when: 'When',
    ofNextDay: 'Next day, not counted here',
    who: 'Who',
    none: 'No cash moved without a sale.',
  },
  safe: {
    title: 'Safe and floats',
    float: (number: number) => `Float for tomorrow in drawer ${number}`,
    atEnd: 'In the safe after this day',
    now: 'In the safe now',
    belowZero:
      'The safe gave out cash that the books never got. Record it under Cash drawer → Safe → Cash in.',
    bag: 'Bank bag',
    amount: 'Amount',
    bagNumber: 'Number of the bag',
    make: 'Take it out of the safe',
    made: (sum: string) => `${sum} are in the bag.`,
    noAmount: 'Type an amount above zero and without a comma, such as 1500 or 1500.50.',
    tooMuch: 'The safe holds less than that.',
    noBag: 'Type its number, or a note.',
  },
}

/** Text for journal entries, on screen and in the accounting export. */
export const accountsText = {
  accounts: bookings.accounts,
  movements: drawerPaperText.movements,
  columns: bookings.columns,
  layout: 'Layout of the file',
  layouts: {
    journal: 'Journal with net and tax',
    xero: 'Xero',
    quickbooks: 'QuickBooks Online',
    simple: 'Five columns',
  },
  severalFiles: (files: number) =>
    `The program limits the lines of a file, so the archive holds ${files} files. Import each of them.`,
  total: 'Total',
  months: {
    title: 'Closed months',
    about:
      'Close a month before you send it. Its lines then stay as they are, and corrections go into the open month.',
    closed: (month: string, by: string) => `Closed up to and including ${month}, by ${by}.`,
    notClosed: 'These days are not all closed, so their figures can still change.',
    check: {
      title: 'Before you close',
      clear: 'All cash is counted, all shifts are approved, and all promoters are settled with.',
      left: (points: string[]) => `Still open: ${points.join('; ')}.`,
      unclosed: 'Shifts that nobody has closed',
      uncounted: 'Cash taken without a shift, and not counted',
      unapproved: 'Shifts and payouts that wait for approval',
      unsettled: 'Not settled with the promoter, or changed since',
      due: 'Due back to customers at the month’s end',
      inAll: (sum: string) => `${sum} in all`,
      all: (n: number) => `Show all ${count(n)}`,
    },
    review: (month: string) => `Review ${month} to close it`,
    close: (month: string) => `Close ${month}`,
    ask: (month: string) =>
      `Close ${month} and all months before it, in every currency? This cannot be undone.`,
    answers: { yes: 'Close for good', no: 'Keep open' },
  },
  ofProduction: {
    title: 'Tax and fee',
    about:
      'These apply to every performance of this production, including any you add later. Tickets already sold are not affected.',
    rate: 'Tax rate',
    asHouse: (amount: string) => `Leave blank to use the venue’s setting (${amount}).`,
    taxName: 'Tax name',
    usualTax: 'VAT',
    usualFee: 'Booking fee',
  },
  save: 'Save as CSV',
  byAccount: 'Totals by account',
  lines: 'Booking lines',
  firstLines: (shown: number, all: number) =>
    `The first ${count(shown)} of ${count(all)} journal lines; each file covers the whole period`,
  none: 'Nothing was booked on these days.',
  owedAt: (day: string) => `Owed to customers after ${day}`,
  form: {
    title: 'The house’s accounts',
    about:
      'Enter the numbers and names that your accountant uses. They hold at every till, also for days that are over.',
    change: 'Change',
    cancel: 'Cancel',
    save: 'Save',
    nameOf: (account: string) => `Name: ${account}`,
    saved: 'The accounts are saved.',
    unsaved: 'Not saved yet',
    notInFile:
      'Your changes to the house’s accounts are not saved. The file would have the old numbers and names.',
    fileAnswers: { yes: 'Use the old accounts', no: 'Cancel' },
    shared: (accounts: string[], by: string) =>
      `${listOf(accounts.map(account => `“${account}”`))} share “${by}”, so your accountant’s program may add them up.`,
    answers: { yes: 'Save anyway', no: 'Correct it' },
    noTax: 'Xero’s tax rate for lines without tax',
    noTaxHint: 'Every line gets it, so that Xero does not add the tax again.',
    empty: 'Type a number or a name.',
  },
}
