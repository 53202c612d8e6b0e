import { id, ofDate, ofProduction, sum, text } from './column'

const buyer = {
  orderId: id('orderId'),
  number: text('order'),
  buyer: text('buyer'),
  phone: text('telephone'),
}
const toPayBack = {
  due: sum('dueBack', 'money'),
  mischarged: { ...sum('chargedInError', 'money'), isRare: true },
}

/** The reports of how money came in, where it is, and to whom it is owed. */
export const moneyReports = {
  /** `net` is what reached the drawers and the bank. A gift card brought its money when it was sold, so spending it stands apart. */
  received: {
    method: text('method'),
    payments: sum('payments', 'count'),
    gross: sum('taken', 'money'),
    refunds: sum('givenBack', 'money'),
    net: sum('received', 'money'),
    spent: { ...sum('paidWithoutMoney', 'money'), isRare: true },
  },
  'by-method': {
    method: text('method'),
    payments: sum('payments', 'count'),
    gross: sum('taken', 'money'),
    refunds: sum('givenBack', 'money'),
    net: sum('balance', 'money'),
  },
  /** What people paid for beside tickets. Deposits count below zero when they are used or given back. */
  'by-goods': {
    what: text('what'),
    pieces: sum('pieces', 'count'),
    gross: sum('taken', 'money'),
    refunds: sum('givenBackOrUsed', 'money'),
    net: sum('balance', 'money'),
  },
  /** Each order's donations on each day, with the refunds that were left to the venue, and less what went back. */
  donors: {
    day: { heading: 'day', kind: 'day' },
    ...buyer,
    ofRefunds: { ...sum('leftOfRefunds', 'money'), isRare: true },
    amount: sum('amount', 'money'),
  },
  /** Money as it changed hands, so with its rounding, and with cards that were charged in error. */
  'by-shift': {
    shift: { heading: 'shift', kind: 'count' },
    terminal: id('till'),
    name: text('name'),
    method: text('method'),
    net: sum('balance', 'money'),
  },
  'cash-without-shift': { day: { heading: 'day', kind: 'day' }, net: sum('balance', 'money') },
  'card-payments': {
    terminal: id('till'),
    at: { heading: 'when', kind: 'instant' },
    net: sum('amount', 'money'),
  },
  'due-back': { ...buyer, events: text('event'), ...toPayBack },
  /** `due-back`, with a row for each performance of an order. */
  'due-by-date': { ...buyer, event: text('event'), ...toPayBack, ...ofDate },
  'due-by-production': { ...ofProduction, ...toPayBack },
  owed: { account: text('account'), amount: sum('amount', 'money') },
  safe: { atEnd: sum('atTheEnd', 'money'), now: sum('now', 'money'), difference: sum('difference', 'money') },
} as const
