import { id, ofDate, ofProduction, sum, text } from './column'

const buyer = {
  orderId: id('orderId'),
  number: text('order'),
  buyer: text('buyer'),
  phone: text('telephone'),
}
const payments = {
  payments: sum('payments', 'count'),
  gross: { ...sum('taken', 'money'), means: 'paidIn' },
  refunds: { ...sum('givenBack', 'money'), means: 'paidOut' },
} as const
const toPayBack = {
  due: sum('dueBack', 'money'),
  mischarged: { ...sum('chargedInError', 'money'), isRare: true },
}

/** The reports that show how money came in, where it is, and who it is owed to. */
export const moneyReports = {
  /**
   * `net` is the money that reached the drawers and the bank. A gift card's money came in when it was sold, so gift card
   * spending is shown separately.
   */
  received: {
    method: text('method'),
    ...payments,
    net: sum('received', 'money'),
    spent: { ...sum('paidWithoutMoney', 'money'), isRare: true },
  },
  'by-method': {
    method: text('method'),
    ...payments,
    net: sum('balance', 'money'),
  },
  /** Payments for anything other than tickets. Deposits are negative when they are used or refunded. */
  'by-goods': {
    what: text('what'),
    pieces: sum('pieces', 'count'),
    gross: { ...sum('taken', 'money'), means: 'extrasSold' },
    refunds: sum('givenBackOrUsed', 'money'),
    net: { ...sum('balance', 'money'), means: 'besideTickets' },
  },
  /** Donations per order and day. Donated refunds are included, and refunded donations are deducted. */
  donors: {
    day: { heading: 'day', kind: 'day' },
    ...buyer,
    ofRefunds: { ...sum('leftOfRefunds', 'money'), isRare: true },
    amount: { ...sum('amount', 'money'), means: 'donated' },
  },
  /** Money as it actually changed hands, including cash rounding and cards charged in error. */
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
  'stripe-by-till': { terminal: id('till'), net: sum('balance', 'money') },
  'due-back': { ...buyer, events: text('event'), ...toPayBack },
  /** Like `due-back`, but with a row for each performance in an order. */
  'due-by-date': { ...buyer, event: text('event'), ...toPayBack, ...ofDate },
  'due-by-production': { ...ofProduction, ...toPayBack },
  owed: { account: text('account'), amount: sum('amount', 'money') },
  safe: { atEnd: sum('atTheEnd', 'money'), now: sum('now', 'money'), difference: sum('difference', 'money') },
} as const
