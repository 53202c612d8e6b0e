import { Refusal } from '#shared/contract/refusals'
import type { SeatOrder } from '#shared/orders/seat-order'
import { type SlotState, slotState } from '#shared/selling/occupancy'
import { withAddedTax } from '../../gallery/added-tax'
import { withOwnMethods } from '../../gallery/own-methods'
import type { GalleryState } from '../../gallery/state'
import {
  arabicTitle,
  longNames,
  longTitle,
  loseQuorum,
  refused,
  rightToLeft,
  unanswered,
} from '../../gallery/troubles'

const standing = { path: '/counter/:standing', role: 'cashier' } as const
const seated = { path: '/counter/:seated', role: 'cashier', hasBasket: true } as const
const hundredForTwo = ['F1', 'F1', '1', '0', '0']
const taken = {
  eventId: '',
  areaId: '',
  slot: 0,
  placeLabel: 'Row F, seat 9',
  state: 'hold',
  terminalId: 'T02',
} as const

const ofOrder = { orderId: 'order', number: 'T01-000042' }
const returned = { eventId: 'salt-road-1', areaId: 'stalls-centre', slot: 0 }
const afterExchange = (end: object) => ({
  ...standing,
  remembers: { 'ticketcd.exchange': JSON.stringify(end) },
})

/** An exchange in which the returned ticket (the recorded order's first) cost more than the tickets in the basket. */
const givesBack: Omit<GalleryState, 'shows'> = {
  ...seated,
  remembers: {
    'ticketcd.exchange': JSON.stringify({
      exchange: { ...ofOrder, operationId: 'step', places: [returned], stands: { is: 'choosing' } },
    }),
  },
  change: ({ answers }) => {
    const { order } = answers['orders.view'].value
    const lines = order.lines.slice(0, 1).map(line => ({ ...line, ...returned, priceMinor: 150_00 }))
    const payments = order.payments.map(payment => ({ ...payment, amountMinor: 150_00 }))
    Object.assign(order, ofOrder, { lines, payments, totalMinor: 150_00 })
  },
}

/** Opens the card of the seat in the middle of the plan, after giving the sold seats the state `state`. */
const seatCard = (state: SlotState, more: Partial<SeatOrder> = {}): Omit<GalleryState, 'shows'> => ({
  ...seated,
  keys: ['ArrowDown', 'Enter'],
  change: ({ seated, answers }) => {
    for (const area of seated.value.areas) area.states = area.states.replaceAll(slotState.sold, state)
    const order = { ...answers['orders.find'].rows[0], priceName: 'Adult', ...more }
    Object.assign(answers, { 'orders.ofSeat': { order } })
  },
})

export const states: Record<string, GalleryState> = {
  'counter/full': { ...seated, shows: ({ counterText }) => counterText.seats(3) },
  'counter/empty': { ...standing, shows: ({ counterText }) => counterText.emptyBasket },
  'counter/pending': {
    ...seated,
    keys: ['F2'],
    answers: { 'selling.hold': unanswered },
    shows: ({ counterText }) => counterText.findingSeats(1),
  },
  'counter/nothing-on-sale': {
    ...standing,
    path: '/counter',
    change: ({ answers }) => answers['events.feed'].value.events.splice(0),
    shows: ({ counterText }) => counterText.nothingOnSale,
  },
  'counter/long-over': {
    ...standing,
    change: ({ standing }) =>
      Object.assign(standing.value.event, { start: '2023-03-03T19:30:00.000Z', end: undefined }),
    shows: ({ counterText }) => counterText.begun.on('|').split('|')[0] ?? '',
  },
  'counter/sold-seat': { ...seatCard(slotState.sold), shows: ({ seatCardText }) => seatCardText.openOrder },
  'counter/reserved-seat': {
    ...seatCard(slotState.reserved, {
      customerName: 'Maeve Okafor',
      toPayMinor: 76_00,
      expiresAt: '2026-03-12T19:00:00.000Z',
    }),
    shows: ({ seatCardText }) => seatCardText.openOrder,
  },
  'counter/seat-without-order': {
    ...seated,
    keys: ['ArrowDown', 'Enter'],
    answers: { 'orders.ofSeat': {} },
    shows: ({ seatCardText }) => seatCardText.noOrder,
  },
  'counter/seat-failing': {
    ...seated,
    keys: ['ArrowDown', 'Enter'],
    answers: { 'orders.ofSeat': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
  'counter/tender': { ...standing, keys: hundredForTwo, shows: ({ counterText }) => counterText.received },
  'counter/change': {
    ...standing,
    keys: [...hundredForTwo, 'Enter'],
    shows: ({ counterText }) => counterText.changeDue,
  },
  'counter/keep-the-change': {
    ...standing,
    change: ({ answers }) => Object.assign(answers['system.welcome'].goods ?? {}, { takesDonations: true }),
    keys: [...hundredForTwo, 'Ctrl+d'],
    shows: ({ basketText }) => basketText.goods.donation,
  },
  'counter/split': { ...seated, keys: ['F10'], shows: ({ tenderText }) => tenderText.split.title },
  'counter/added-tax': {
    ...seated,
    country: 'US',
    change: withAddedTax,
    keys: ['Ctrl+b'],
    shows: () => 'Booking fee',
  },
  'counter/cheque': { ...seated, change: withOwnMethods, keys: ['Ctrl+o'], shows: () => 'Cheque number' },
  'counter/gives-back': { ...givesBack, shows: ({ methodWords }) => methodWords.gift },
  'counter/gives-back-onto-gift-card': {
    ...givesBack,
    keys: ['Alt+g'],
    shows: ({ exchangeText }) => exchangeText.ontoGiftCard,
  },
  'counter/gives-up-wheelchair-space': {
    ...givesBack,
    change(recording) {
      givesBack.change?.(recording)
      for (const line of recording.answers['orders.view'].value.order.lines) line.seatKind = 'wheelchair'
    },
    keys: ['Enter'],
    shows: ({ exchangeText }) => exchangeText.givesUpSpaces(1),
  },
  'counter/exchanged': {
    ...afterExchange({
      done: {
        ...ofOrder,
        tickets: 2,
        currency: 'EUR',
        differenceMinor: -49_00,
        changeMinor: 0,
        checked: false,
        back: [
          { method: 'gift', amountMinor: 29_00 },
          { method: 'cash', amountMinor: 20_00 },
        ],
      },
    }),
    shows: ({ exchangeText }) => exchangeText.done(2),
  },
  'counter/not-exchanged': {
    ...afterExchange({
      stopped: { ...ofOrder, why: 'unanswered', inHand: { amountMinor: 5_00, currency: 'EUR' } },
    }),
    shows: ({ exchangeText }) => exchangeText.stopped,
  },
  'counter/cut-short': {
    ...standing,
    change: ({ answers }) =>
      answers['selling.baskets'].value.cutShort.push({
        id: 'step',
        orderId: ofOrder.orderId,
        at: '2026-11-20T18:00:00.000Z',
        isDone: true,
        deal: {
          action: 'refund',
          number: ofOrder.number,
          eventNames: ['Carmen'],
          tickets: 1,
          currency: 'EUR',
          paid: [],
          back: [{ method: 'cash', amountMinor: 41_70 }],
        },
      }),
    shows: ({ cutShortText }) => cutShortText.unlessGiven,
  },
  'counter/reserve': { ...seated, keys: ['Ctrl+Enter'], shows: ({ tenderText }) => tenderText.reserve.who },
  'counter/invoice': { ...seated, keys: ['Alt+i'], shows: ({ tenderText }) => tenderText.invoice.postalCode },
  'counter/odd-cash': {
    ...seated,
    keys: [...'99999', 'Enter'],
    shows: ({ commonText }) => commonText.doubt.yes,
  },
  'counter/answer-first': {
    ...seated,
    keys: [...'99999', 'Enter', 'F9'],
    shows: ({ counterText }) => counterText.keyNeeds.answer,
  },
  'counter/why-not': { ...seated, keys: ['Alt+m'], shows: ({ counterText }) => counterText.keyNeeds.papers },
  'counter/another-price': { ...seated, keys: ['Alt+p'], shows: ({ basketText }) => basketText.price.ofAll },
  'counter/keys': { ...seated, keys: ['?'], shows: ({ appText }) => appText.keySheet.scanner },
  'counter/palette': { ...seated, keys: ['Ctrl+k'], shows: ({ paletteText }) => paletteText.actions },
  'counter/hold-ending': {
    ...seated,
    change: ({ basket }) => Object.assign(basket, { deadlineInMs: 55_000 }),
    shows: ({ basketText }) => basketText.extend,
  },
  'counter/failing': {
    ...seated,
    keys: ['F1'],
    answers: { 'selling.hold': new Refusal('SEAT_TAKEN', { taken: [taken] }) },
    shows: ({ placeText }) => placeText.inRow('F', '9', 1),
  },
  'counter/no-quorum': {
    ...seated,
    change: loseQuorum,
    shows: ({ appText }) => appText.noQuorum.unreachable,
  },
  'counter/long-names': { ...seated, names: longNames, shows: () => longTitle },
  'counter/right-to-left': { ...seated, names: rightToLeft, shows: () => arabicTitle },
}
