import { refundByHandOf } from '#shared/cards/refund-by-hand'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { unanswered } from '../../gallery/troubles'

const counter = { path: '/counter/:seated', role: 'cashier', hasBasket: true } as const
const idle = { owed: [], unprinted: 0 }
const notDone = (why: string) => ({ is: 'not-done', why, code: '6C' })
const owed = { taskId: 'back', number: 'T01-000412', amountMinor: 114_00, currency: 'EUR' }

/** The till has an integrated card terminal, and the recorded order waits for a card as soon as the basket is checked out. */
function driven({ answers, basket }: Recording) {
  const { order } = answers['orders.view'].value
  const card = { paymentId: 'card', method: 'card', status: 'pending', amountMinor: order.totalMinor }
  const payments = [{ ...card, at: answers['readiness.look'].at }]
  const waiting = { ...order, orderId: basket.orderId, status: 'paying', payments }
  Object.assign(answers['system.welcome'], { cardDevice: 'driven' })
  Object.assign(answers, {
    'selling.beginPayment': { ...answers['selling.sellAtOnce'], order: waiting, changeMinor: 0 },
  })
}

const desk = (value: object) => ({
  'cardTerminal.desk': { kind: 'snapshot', epoch: 'gallery', revision: 1, value: { ...idle, ...value } },
})

function withReader(recording: Recording) {
  driven(recording)
  Object.assign(recording.answers['system.welcome'], { cardDevice: 'reader' })
}

const atReader = { ...counter, change: withReader, keys: ['F9'] }
const reader = { readerId: 'tmr_1', label: 'Box office 1', isSimulated: false, printsAtTill: true }
const readerSettings = { path: '/manage/settings/till', change: withReader }

export const states: Record<string, GalleryState> = {
  'card-terminal/reader': {
    ...atReader,
    answers: {
      ...desk({ running: { taskId: 'card', status: 'present-card' }, isSimulated: true }),
      'cardTerminal.charge': unanswered,
    },
    shows: ({ cardTerminalText }) => cardTerminalText.reader.simulatedWhy,
  },
  'card-terminal/reader-unreachable': {
    ...atReader,
    answers: { ...desk({}), 'cardTerminal.charge': { ...notDone('stripe'), stripe: { why: 'unreachable' } } },
    shows: ({ cardTerminalText }) => cardTerminalText.reader.byHand,
  },
  'card-terminal/reader-undecided': {
    ...atReader,
    answers: { ...desk({ undecided: 'card' }), 'cardTerminal.charge': { is: 'unknown' } },
    shows: ({ cardTerminalText }) => cardTerminalText.reader.undecidedWhy,
  },
  'card-terminal/reader-settings': {
    ...readerSettings,
    answers: { ...desk({}), 'cardTerminal.settings': {}, 'cardTerminal.readers': { readers: [reader] } },
    shows: ({ cardTerminalText }) => cardTerminalText.reader.codeHint,
  },
  'card-terminal/interac': {
    path: '/orders/:order',
    change(recording) {
      withReader(recording)
      const stripe = { intentId: 'pi_1', isInterac: true }
      for (const payment of recording.answers['orders.view'].value.order.payments)
        Object.assign(payment, { method: 'card', status: 'refund-due', stripe })
    },
    answers: desk({}),
    shows: ({ cardTerminalText }) => cardTerminalText.reader.refund,
  },
  'card-terminal/full': {
    ...counter,
    change: driven,
    keys: ['F9'],
    answers: {
      ...desk({ running: { taskId: 'card', status: 'watch-pad' } }),
      'cardTerminal.charge': unanswered,
    },
    shows: ({ cardTerminalText }) => cardTerminalText.statuses['watch-pad'],
  },
  'card-terminal/failing': {
    ...counter,
    change: driven,
    keys: ['F9'],
    answers: { ...desk({}), 'cardTerminal.charge': notDone('refused') },
    shows: ({ cardTerminalText }) => cardTerminalText.problems.refused.what,
  },
  'card-terminal/after-restart': {
    ...counter,
    change({ answers }) {
      const { order } = answers['orders.view'].value
      for (const payment of order.payments) Object.assign(payment, { method: 'card', status: 'refund-due' })
      Object.assign(answers, {
        'cardTerminal.unconfirmed': { refunds: [refundByHandOf(order, order.orderId)] },
      })
    },
    shows: ({ cardTerminalText }) => cardTerminalText.byHandTask.done,
  },
  'card-terminal/owed': {
    ...counter,
    change: driven,
    answers: desk({ owed: [owed, { ...owed, taskId: 'last', outcome: notDone('unreachable') }] }),
    shows: ({ cardTerminalText }) => cardTerminalText.giveBack,
  },
}
