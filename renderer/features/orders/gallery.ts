import { Refusal } from '#shared/contract/refusals'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { arabicTitle, longNames, longTitle, loseQuorum, refused, rightToLeft } from '../../gallery/troubles'
import { noPayments, unfundedRefund } from '../payments/examples'

/** The recorded order of three seats, before it was paid. */
function unpaid({ answers }: Recording) {
  const { order } = answers['orders.view'].value
  Object.assign(order, { status: 'reserved', payments: [], reservedUntil: '2026-03-13T18:00:00.000Z' })
  Object.assign(order, { customerName: 'Tansey', settledAt: undefined, receipt: undefined })
}

/** The same order, as if sold by an agency and changed by a later import. */
function imported({ answers }: Recording) {
  const { order } = answers['orders.view'].value
  const moved = order.lines.slice(0, 1).map(to => ({ from: { ...to, placeLabel: 'Row B, seat 2' }, to }))
  const changes = [{ at: '2026-03-12T09:30:00.000Z', moved, added: 1, moreMinor: 12_00, also: ['buyer'] }]
  const agency = 'Tixora'
  Object.assign(order, { terminalId: 'X00', sellerName: agency, elsewhere: { agency, tickets: [], changes } })
}

/** The same order, years after its performance. */
function longOver({ answers }: Recording) {
  const view = answers['orders.view'].value
  for (const line of view.order.lines) line.eventStart = '2023-03-03T19:30:00.000Z'
  view.over = view.order.lines
    .slice(0, 1)
    .map(({ eventId, eventName: name, eventStart: start }) => ({ eventId, name, start }))
}

/** Only the first ticket's performance is over. If all the performances were over, the order would offer no swap. */
function partlyOver(recording: Recording) {
  const { order } = recording.answers['orders.view'].value
  const later = order.lines.slice(1).map(line => ({ ...line, eventId: 'later' }))
  longOver(recording)
  order.lines = [...order.lines.slice(0, 1), ...later]
}

const stripe = { intentId: 'pi_3QxGallery' }

/** The same order, paid with a payment link. */
const paidOnline =
  (more = {}) =>
  ({ answers }: Recording) => {
    const view = answers['orders.view'].value
    const card = { method: 'card', stripe, reference: stripe.intentId, tenderedMinor: undefined, ...more }
    for (const payment of [...view.order.payments, ...(view.firstPayments ?? [])])
      Object.assign(payment, card)
  }

/** One refund has failed and is due again, and another is waiting for funds. */
function refundFailed(recording: Recording) {
  paidOnline()(recording)
  const { order } = recording.answers['orders.view'].value
  const money = { method: 'card', amountMinor: 10_00, at: order.startedAt } as const
  const refund = { ...money, stripe, lines: [], by: order.seller }
  const reopens = { refundId: 'first.1', paymentId: `${order.orderId}.1`, owedIn: 'first' }
  order.payments.push({
    ...money,
    paymentId: 'failed.1',
    status: 'captured',
    isDeposit: true,
    isCreditTakenBack: true,
    takenIn: 'failed',
  })
  order.refunds.push(
    { ...refund, refundId: 'first.1', operationId: 'first' },
    { ...refund, refundId: 'failed.due', operationId: 'failed', status: 'due', isDeposit: true, reopens },
    { ...refund, refundId: 'second.1', operationId: 'second', amountMinor: 5_00 },
  )
}

const list = {
  path: '/orders',
  answers: {
    'orders.performances': {
      performances: [{ eventId: 'salt', name: 'The Salt Road', start: '2026-03-20T19:30:00.000Z' }],
    },
  },
}
const finding = (answer: object) => ({ ...list, answers: { ...list.answers, 'orders.find': answer } })
const reservation = { path: '/orders/:order', change: unpaid } as const

export const states: Record<string, GalleryState> = {
  'orders/full': { ...list, shows: ({ ordersText }) => ordersText.noBuyer },
  'orders/empty': {
    ...finding({ rows: [], notSold: [] }),
    shows: ({ ordersText }) => ordersText.nothingYet,
  },
  'orders/too-many': {
    ...list,
    change({ answers }) {
      answers['orders.find'].isIncomplete = true
    },
    shows: ({ ordersText }) => ordersText.incomplete,
  },
  'orders/no-quorum': {
    ...finding(refused),
    change: loseQuorum,
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
  'orders/long-names': { ...list, names: longNames, shows: () => longTitle },
  'order/full': { path: '/orders/:order', shows: ({ ordersText }) => ordersText.actHints.refund },
  'order/refund': {
    path: '/orders/:order',
    keys: ['1', 'Alt+r'],
    shows: ({ ordersText }) => ordersText.leave,
  },
  'order/stripe-refund': {
    path: '/orders/:order',
    change: paidOnline(),
    keys: ['1', 'Alt+r'],
    shows: ({ ordersText }) => ordersText.stripe.back.ready(''),
  },
  'order/stripe-failed': {
    path: '/orders/:order',
    change: refundFailed,
    answers: {
      'payments.state': {
        ...noPayments,
        mode: 'simulation',
        refunds: [unfundedRefund],
      },
    },
    keys: ['Alt+b'],
    shows: ({ ordersText }) => ordersText.stripe.funds,
  },
  'order/stripe-disputed': {
    path: '/orders/:order',
    change: paidOnline({
      frozen: { why: 'disputed', returnedMinor: 0, respondBy: '2026-03-26T23:00:00.000Z' },
    }),
    keys: ['Alt+v'],
    shows: ({ ordersText }) => ordersText.stripe.frozen,
  },
  'order/imported': {
    path: '/orders/:order',
    change: imported,
    shows: ({ ordersText }) => ordersText.detail.byFile.buyer,
  },
  'order/over': {
    path: '/orders/:order',
    change: longOver,
    shows: ({ ordersText }) => ordersText.isOver(''),
  },
  'order/over-swap': {
    path: '/orders/:order',
    change: partlyOver,
    keys: ['1', 'Alt+s'],
    shows: ({ ordersText }) => ordersText.isOver('') + ordersText.confirm.swap,
  },
  'order/correct-later-payment': {
    path: '/orders/:order',
    change({ answers }) {
      const { payments } = answers['orders.view'].value.order
      const later = payments.map(payment => ({
        ...payment,
        paymentId: 'exchange.0',
        amountMinor: 4_00,
        tenderedMinor: 4_00,
      }))
      for (const own of payments) own.at = '2023-03-01T10:00:00.000Z'
      payments.push(...later)
    },
    keys: ['Alt+w'],
    shows: ({ ordersText: { correctTo, methods }, commonText: { inSentence } }) =>
      correctTo(4_00, 'EUR', inSentence(methods.cash), inSentence(methods.card)),
  },
  'order/failing': {
    path: '/orders/:order',
    answers: { 'orders.view': new Refusal('NOT_FOUND', { what: 'order', id: '' }) },
    shows: ({ ordersText }) => ordersText.notThere,
  },
  'order/right-to-left': { path: '/orders/:order', names: rightToLeft, shows: () => arabicTitle },
  'reservation/full': { ...reservation, shows: ({ ordersText }) => ordersText.acts.release },
  'reservation/collect': {
    ...reservation,
    keys: ['Alt+t'],
    shows: ({ counterText }) => counterText.cashExact,
  },
  'reservation/deposit': {
    ...reservation,
    keys: ['Alt+a'],
    shows: ({ ordersText }) => ordersText.deposit.hint,
  },
  'reservation/fewer': {
    ...reservation,
    keys: ['2', 'Delete'],
    shows: ({ ordersText }) => ordersText.change.thenCosts,
  },
  'reservation/release-part': {
    ...reservation,
    keys: ['2', 'Alt+l'],
    shows: ({ ordersText }) => ordersText.whole.notOnlyChosen,
  },
  'reservation/price': {
    ...reservation,
    keys: ['2', 'Alt+p'],
    shows: ({ ordersText }) => ordersText.change.thenCosts,
  },
  'reservation/part': {
    ...reservation,
    keys: ['2', 'Alt+h'],
    shows: ({ ordersText }) => ordersText.change.splitWhy,
  },
}
