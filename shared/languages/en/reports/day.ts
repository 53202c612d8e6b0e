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
  day: 'Business day',
  earlier: 'Previous day (Alt+Page Up)',
  later: 'Next day (Alt+Page Down)',
  print: 'Print',
  lastWithSales: 'The last day with sales before today',
  toBookings: 'Journal for this day',
  toDrawers: 'Go to Cash drawer',
  toReport: 'Open Z report',
  drawer: drawerPaperText.drawerNamed,
  signatures: ['Date, prepared by', 'Date, checked by'],
  findings: {
    unclosed: finding(
      ({ of, day }) => `The shift on drawer ${of} from ${day} has not been closed.`,
      'Count its cash and close it.',
    ),
    disagrees: finding(
      ({ of, sum, isLess }) => `The orders total ${sum} ${isLess ? 'less' : 'more'} than Z report ${of}.`,
      'Do not sign. Ask an admin to run the integrity check.',
    ),
    misdated: finding(
      ({ of, day }) => `The shift on drawer ${of} is dated ${day}, but may belong to this day.`,
      'A clock may have been wrong, so its takings are not included here. Count and close it before you sign.',
    ),
    misdatedReport: finding(
      ({ of, day }) => `The shift in Z report ${of} is dated ${day}, but may belong to this day.`,
      'A clock may have been wrong, so its takings are not included here. Check the report before you sign.',
    ),
    card: finding(
      ({ of }) => `The card payment for order ${of} is still unconfirmed.`,
      'Confirm it at the counter before you sign, because it may add to the takings.',
    ),
    difference: finding(
      about => `The cash in Z report ${about.of} is ${shortOrOver(about)}.`,
      'View the shift and ask its cashier. Approve it to accept the difference.',
    ),
    reopened: finding(
      ({ of, day }) =>
        `The shift on drawer ${of} from ${day} may be incomplete after the restore or failover. It may already have a printed Z report.`,
      'If its till is still available, start it first. Otherwise, count the drawer now and close the shift.',
    ),
    restoredDifference: finding(
      about =>
        `The cash in Z report ${about.of} is ${shortOrOver(about)}, based on figures that may be incomplete.`,
      'This may not be anyone’s mistake. Correct the safe only if the till cannot be recovered. See “After a restore” in the manual.',
    ),
    recovered: finding(
      ({ of, sum, isLess }) =>
        `After Z report ${of} was closed, ${isLess ? 'refunds' : 'takings'} of ${sum} were recovered from a till.`,
      'They are included in the day’s figures and need no correction.',
    ),
    restored: finding(
      ({ of }) =>
        `The shift in Z report ${of} may be incomplete after the restore or failover. It may already have a printed Z report.`,
      'Keep both reports together, and post their receipts only once.',
    ),
    safe: finding(
      about => `The safe was counted and is ${shortOrOver(about)}.`,
      'Check the movements since its last count. Its Z report is listed with the shifts below.',
    ),
    machine: finding(
      ({ of, sum, isLess }) =>
        `The card terminal at ${of} has ${sum} ${isLess ? 'less' : 'more'} than the orders.`,
      'Compare its slips with the orders, and correct any payment recorded under the wrong method.',
    ),
    ownMethod: finding(
      ({ of, sum, isLess }) => `${of}: the count is ${sum} ${isLess ? 'less' : 'more'} than the orders.`,
      'Compare the drawer with the list in the Z report, and correct any payment recorded under the wrong method.',
    ),
    alone: finding(
      ({ of }) => `${counted(Number(of), 'payout was', 'payouts were')} made without a supervisor.`,
      'Review and approve each one below.',
    ),
    uncounted: finding(
      ({ sum, isLess }) =>
        `A net ${sum} in cash was ${isLess ? 'paid out' : 'taken'} outside a shift and has not been counted.`,
      'Count it by hand. To have all cash counted, require shifts under Manage → Tax and fees.',
    ),
    balanced: finding(
      () => 'Equal amounts of cash were taken and paid out outside a shift. They are not on any Z report.',
      'To have all cash counted, require shifts under Manage → Tax and fees.',
    ),
    going: finding(
      ({ of }) => `The day is not over: ${counted(Number(of), 'shift is', 'shifts are')} still to be closed.`,
      'A drawer is reconciled once its shift is closed.',
    ),
    due: finding(
      ({ sum }) => `Refunds of ${sum} are still due to customers.`,
      'They are listed under Refunds and comps.',
    ),
    unapproved: finding(
      ({ of }) =>
        `Everything adds up. ${counted(Number(of), 'shift is', 'shifts are')} awaiting your approval.`,
      'Alt+A approves the next one.',
    ),
    waiting: finding(
      ({ of }) => `${counted(Number(of), 'shift is', 'shifts are')} awaiting your approval.`,
      'Alt+A approves the next one.',
    ),
    raised: finding(
      about =>
        `Z report ${about.of} is approved, but later changes have increased its difference. Its cash is now ${shortOrOver(about)}.`,
      'The approval may predate them. Check the corrections and changed payment methods on that Z report’s page.',
    ),
    accepted: finding(
      about => `Z report ${about.of} is approved. Its cash is ${shortOrOver(about)}.`,
      'The difference has its own journal entry. No action is needed.',
    ),
    right: finding(() => 'Everything adds up.', 'No action is needed.'),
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
        `A net ${sum} in Z report ${of} was later changed from ${isLess ? 'card to cash' : 'cash to card'}.`,
      '',
    ),
    carried: finding(
      ({ of, sum }) =>
        `The total of the card terminal at ${of} included ${sum}, exactly what a second till took by card.`,
      'This is correct if the terminal was moved from one till to the other.',
    ),
    afterCount: finding(
      ({ of, sum, isLess }) =>
        `After the card terminal at ${of} was counted, a net ${sum} was ${isLess ? 'refunded to cards' : 'paid by card'} there.`,
      '',
    ),
    empty: finding(() => 'There were no transactions on this day.', ''),
  },
  totals: {
    byAgencies: (sum: string) => `Refunded by agencies: ${sum} (included only in the shifts below)`,
    byGiftCard: (sum: string) =>
      `Paid with gift cards, less refunds: ${sum} (included only in the shifts below)`,
  },
  alone: {
    title: 'Without a supervisor',
    refund: (number: string) => `Refund, ${number}`,
    cashOut: 'Cash out',
  },
  shifts: {
    title: 'Shifts',
    shift: 'Shift',
    status: 'Status',
    report: (z: number) => `Z ${z}`,
    states: { open: 'Open', paused: 'Paused', counting: 'To be closed' },
    approve: 'Approve',
    recounted: (sums: string[]) => `Counted ${sums.join(', then ')}`,
    changed: (what: string, figures: string[]) => `${what}: ${figures.join(', then ')}`,
    without: 'Outside a shift',
    recovered: (z: number) => `Recovered after Z ${z}`,
    spotCounted: (difference: string) => `Spot check, difference ${difference}`,
    voids: (n: number, sum: string) => `${counted(n, 'void')}, ${sum}`,
    openings: (n: number) => `${counted(n, 'opening')} without a sale`,
    notApproved: 'Not approved',
    approvedBy: (name: string) => `Approved by ${name}`,
    none: 'No shift was opened.',
  },
  ownMethods: 'Other payment methods',
  cards: {
    title: 'Cards by till',
    later: (sum: string) => `${sum} after the count, not compared`,
    none: 'No card payments.',
  },
  withoutShift: {
    title: 'Net payments online, at a kiosk or outside a shift',
    none: 'No payments outside a shift.',
  },
  movements: {
    doubt: (z: number, sum: string) =>
      `Z report ${z} is approved. Reversing this correction changes its difference by ${sum}. Reverse it?`,
    answers: { yes: 'Yes, reverse it', no: 'Keep it' },
    ofZ: (z: number) => `Z report ${z}`,
    title: 'Movements',
    when: 'When',
    ofNextDay: 'Next day, not counted here',
    who: 'Who',
    none: 'No cash movements.',
  },
  safe: {
    title: 'Safe and floats',
    float: (number: number) => `Float for tomorrow in drawer ${number}`,
    atEnd: 'In the safe after this day',
    now: 'In the safe now',
    belowZero:
      'More cash has left the safe than was recorded going in. Record it under Cash drawer → Safe → Cash in.',
    bag: 'Bank bag',
    amount: 'Amount',
    bagNumber: 'Bag number',
    make: 'Record bank bag',
    made: (sum: string) => `The bag contains ${sum}.`,
    noAmount: 'Enter an amount above zero, without a comma, such as 1500 or 1500.50.',
    tooMuch: 'The safe holds less than that.',
    noBag: 'Enter the bag’s number or a note.',
  },
}

/** Text for journal entries, on screen and in the accounting export. */
export const accountsText = {
  accounts: bookings.accounts,
  movements: drawerPaperText.movements,
  columns: bookings.columns,
  layout: 'File layout',
  layouts: {
    journal: 'Journal with net and tax',
    xero: 'Xero',
    quickbooks: 'QuickBooks Online',
    simple: 'Five columns',
  },
  severalFiles: (files: number) =>
    `The accounting software limits the lines per file, so the archive contains ${files} files. Import each of them.`,
  months: {
    title: 'Closed months',
    about:
      'Close a month before you send it. Its entries are then fixed, and corrections are posted to the open month.',
    closed: (month: string, by: string) => `Closed up to and including ${month}, by ${by}.`,
    notClosed: 'These days are not all closed, so their figures can still change.',
    check: {
      title: 'Before you close',
      clear: 'All cash is counted, all shifts are approved, and all promoters’ settlements are closed.',
      left: (points: string[]) => `Still open: ${points.join('; ')}.`,
      unclosed: 'Shifts that are still open',
      uncounted: 'Uncounted cash taken outside a shift',
      unapproved: 'Shifts and payouts awaiting approval',
      unsettled: 'Promoter settlements that are open or have changed',
      due: 'Refunds due at the end of the month',
      inAll: (sum: string) => `${sum} in total`,
      all: (n: number) => `Show all ${count(n)}`,
    },
    review: (month: string) => `Review ${month} to close it`,
    close: (month: string) => `Close ${month}`,
    ask: (month: string) =>
      `Close ${month} and all months before it, in every currency? This cannot be undone.`,
    answers: { yes: 'Close permanently', no: 'Keep open' },
  },
  ofProduction: {
    title: 'Tax and fee',
    about:
      'These apply to every performance of this production, including any you add later. Tickets already sold are not affected.',
    rate: 'Tax rate',
    asHouse: (amount: string) => `Leave blank to use the venue’s setting (${amount}).`,
    taxName: 'Tax name',
    exemptHint: 'Enter 0 if it is exempt.',
    hasOwnTaxes: 'This production has different taxes from the venue',
    usualFee: 'Booking fee',
  },
  save: 'Save as CSV',
  unpaidInvoices: (n: number) =>
    `The tax on ${n === 1 ? 'one unpaid invoice' : `${count(n)} unpaid invoices`} is not included.`,
  unpaidInvoicesWhy:
    'An invoice counts on the day it is paid. If you report tax by invoice date, adjust your return with the invoices under Receivables.',
  byAccount: 'Totals by account',
  lines: 'Journal entries',
  firstLines: (shown: number, all: number) =>
    `First ${count(shown)} of ${count(all)} journal entries (the export has them all)`,
  none: 'No entries in this period.',
  owedAt: (day: string) => `Owed to customers at the end of ${day}`,
  form: {
    title: 'Chart of accounts',
    about:
      'Enter the numbers and names that your accountant uses. They apply to every till and to past days too.',
    change: 'Change',
    cancel: 'Cancel',
    save: 'Save',
    nameOf: (account: string) => `Name: ${account}`,
    saved: 'The accounts are saved.',
    unsaved: 'Not saved yet',
    notInFile:
      'Your changes to the chart of accounts are not saved. The file would use the old numbers and names.',
    fileAnswers: { yes: 'Use the old accounts', no: 'Cancel' },
    shared: (accounts: string[], by: string) =>
      `${listOf(accounts.map(account => `“${account}”`))} share “${by}”, so your accountant’s software may combine them.`,
    answers: { yes: 'Save anyway', no: 'Correct it' },
    noTax: 'Xero’s tax rate for lines without tax',
    refusedAccounts:
      'Xero refuses journals that use a bank account, Accounts Receivable or Accounts Payable. QuickBooks refuses the last two, because these lines name no customer or supplier. Use clearing accounts instead.',
    noTaxHint: 'Every line gets it, so that Xero does not add the tax again.',
    empty: 'Enter a number or a name.',
  },
}
