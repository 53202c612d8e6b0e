import type { ConcernedParty } from '#shared/cancelling/contract'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { refused } from '../../gallery/troubles'
import { noPayments, unfundedRefund } from '../payments/examples'

const names = ['Maeve Brennan', 'Tomás Costa', 'Tomás Costa', 'Jon Eklund', 'Ruth Tansey', undefined]
const at = '2026-03-12T10:00:00.000Z'
const cancellation = { operationId: 'off', terminalId: 'T01', by: 'manager', at, done: true }

const guests =
  (isCancelled: boolean, times = {}) =>
  ({ answers, seated }: Recording) => {
    const parties = names.map(
      (name, n): ConcernedParty => ({
        orderId: `order-${n}`,
        number: `T01-00012${n}`,
        name,
        phone: name && `087 555 01${names.indexOf(name)}2`,
        tickets: n + 1,
        keptTickets: isCancelled ? 0 : n + 1,
        state: isCancelled ? 'due' : 'has-tickets',
        knowsDate: false,
        ...(isCancelled && n === 0 && { email: 'maeve@example.org', mail: 'late' }),
        ...(isCancelled && n === 4 && { mail: 'in-time' }),
        money: [
          {
            method: n === 5 ? 'before' : n % 3 ? 'card' : 'cash',
            amountMinor: (n + 1) * 29_00,
            state: isCancelled ? 'due' : 'taken',
            paidAt: at,
            cardLastFour: `441${n}`,
          },
        ],
      }),
    )
    const event = {
      ...seated.value.event,
      ...times,
      ...(isCancelled && { status: 'cancelled', cancellation }),
    }
    const waiting = [
      {
        partyId: 'wish-1',
        name: 'Nora Galvin',
        phone: '087 555 0199',
        email: 'nora.galvin@example.org',
        tickets: 2,
      },
    ]
    Object.assign(answers, {
      'cancelling.concerned': { event, parties, waiting, sendsMail: true, rung: ['order-3'] },
    })
  }

/** The card refunds go through Stripe: one is ready, one has failed, and two cannot be sent. */
function throughStripe(recording: Recording) {
  guests(true)(recording)
  const { parties } = Object(recording.answers)['cancelling.concerned'] as { parties: ConcernedParty[] }
  for (const [n, is] of (['ready', 'ready', 'needs-card', 'disputed'] as const).entries())
    Object.assign(parties[n + 1]?.money[0] ?? {}, { method: 'card', throughStripe: is, hasFailed: n === 0 })
}

function moneyDue({ answers }: Recording) {
  const view = answers['orders.view'].value
  const { orderId, lines, totalMinor: amountMinor, refunds } = view.order
  const lostIn = `off.${orderId}`
  refunds.push({
    refundId: `${lostIn}.1`,
    operationId: lostIn,
    method: 'cash',
    status: 'due',
    amountMinor,
    lines,
    at,
    by: view.order.seller,
  })
  view.losses = lines.slice(0, 1).map(({ eventId, eventName: name, eventStart: start }) => ({
    eventId,
    name,
    start,
    lostIn,
    isCancelled: true,
    mayRebook: true,
  }))
}

/** The performance was abandoned after the customers were admitted. The cancellation has not yet been applied to their order. */
function notReached({ answers }: Recording) {
  const view = answers['orders.view'].value
  view.used = view.order.lines.map(({ placeLabel }) => ({ placeLabel, at }))
  for (const event of answers['events.feed'].value.events) event.status = 'cancelled'
}

function postponedDoubleSale({ answers }: Recording) {
  const view = answers['orders.view'].value
  const { order } = view
  const [blankTicket] = order.lines.splice(0)
  if (!blankTicket) return
  const { eventId, eventName: name, eventStart: start } = blankTicket
  const goods = [{ kind: 'article', name: 'Blankoticket ohne Platz', priceMinor: order.totalMinor }]
  Object.assign(order, { blank: 104, blankOf: eventId, blankTicket, goods })
  view.postponed = [{ eventId, name, start, lines: [0] }]
}

function otherDate(places: string, numbers: number[]) {
  const seats = numbers.map(seat => ({ areaName: 'Stalls centre', placeLabel: `Row G, seat ${seat}` }))
  const date = { eventId: 'later', start: '2026-03-20T19:30:00.000Z', places, seats }
  return { 'cancelling.otherDates': { dates: [date] } }
}

export const states: Record<string, GalleryState> = {
  'cancelling/asking': {
    path: '/tonight/:seated/cancel',
    change: guests(false),
    keys: ['Alt+x'],
    shows: ({ cancellingText }) => cancellingText.cancel.answers.no,
  },
  'cancelling/long-past': {
    path: '/tonight/:seated/cancel',
    change: guests(false, { start: '2023-03-03T19:30:00.000Z' }),
    keys: ['Alt+x'],
    shows: ({ cancellingText }) => cancellingText.cancel.isPast('|').split('|')[1] ?? '',
  },
  'cancelling/bank': {
    path: '/manage/events/cancel/:seated',
    change: guests(true),
    keys: ['Alt+k'],
    shows: ({ cancellingText }) => cancellingText.bank.book,
  },
  'cancelling/stripe': {
    path: '/manage/events/cancel/:seated',
    change: throughStripe,
    keys: ['Alt+r'],
    shows: ({ cancellingText }) => cancellingText.stripe.answers.yes,
  },
  'cancelling/stripe-progress': {
    path: '/manage/events/cancel/:seated',
    change: guests(true, { eventId: 'salt' }),
    answers: {
      'payments.state': {
        ...noPayments,
        batches: [{ eventId: 'salt', done: 112, total: 340 }],
        refunds: [unfundedRefund],
      },
    },
    shows: ({ cancellingText }) => cancellingText.stripe.progress(112, 340),
  },
  'cancelling/telephone': {
    path: '/tonight/:seated/cancel',
    change: guests(true),
    keys: ['Alt+t'],
    shows: () => 'Nora Galvin',
  },
  'cancelling/window': {
    path: '/orders/:order',
    change: moneyDue,
    shows: ({ ordersText }) => ordersText.actHints['gift-card'],
  },
  'cancelling/gift-card': {
    path: '/orders/:order',
    change(recording) {
      moneyDue(recording)
      recording.answers['orders.view'].value.automaticCreditMinor = 50_00
    },
    keys: ['Alt+g'],
    shows: ({ ordersText }) => ordersText.credit.includes(50_00, 'EUR'),
  },
  'cancelling/return-credit': {
    path: '/orders/:order',
    change({ answers }) {
      answers['orders.view'].value.returnableCredit = [{ method: 'card', amountMinor: 25_00 }]
    },
    keys: ['Alt+i'],
    shows: ({ ordersText }) => ordersText.credit.becomesDue,
  },
  'cancelling/other-date': {
    path: '/orders/:order',
    change: moneyDue,
    answers: otherDate('other', [7, 8, 9]),
    keys: ['Alt+o'],
    shows: () => '7–9',
  },
  'cancelling/other-date-apart': {
    path: '/orders/:order',
    change: moneyDue,
    answers: otherDate('apart', [2, 9, 15]),
    keys: ['Alt+o'],
    shows: ({ cancellingText }) => cancellingText.window.places.apart,
  },
  'cancelling/clash': {
    path: '/orders/:order',
    change: postponedDoubleSale,
    keys: ['Alt+l'],
    shows: ({ cancellingText }) => cancellingText.window.thenPlace,
  },
  'cancelling/not-reached': {
    path: '/orders/:order',
    change: notReached,
    shows: ({ cancellingText }) => cancellingText.window.inAMoment,
  },
  'cancelling/failing': {
    path: '/tonight/:seated/cancel',
    answers: { 'cancelling.concerned': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
}
