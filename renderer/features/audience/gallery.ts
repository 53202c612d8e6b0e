import { usualAudienceRules } from '#shared/audience/audience'
import type { CustomerOrder, CustomerPerformance } from '#shared/audience/contract'
import { testTicketCode } from '#shared/codes/ticket-code'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { longNames } from '../../gallery/troubles'
import { exampleBranding } from '../branding/examples'

/** Sets up the recorded till as a foyer kiosk whose customer has the recorded basket. */
function inFoyer({ answers, seated, basket }: Recording) {
  const welcome = { ...answers['system.welcome'], rules: usualAudienceRules }
  Object.assign(answers, {
    'audience.welcome': {
      ...welcome,
      deviceName: 'T01',
      at: 'foyer',
      pays: 'driven',
      prints: true,
      sendsMail: true,
    },
    'audience.events': answers['events.feed'],
    'audience.inventory': seated,
    'audience.visit': { basket: { ...basket, feeMinor: 0, deadlineInMs: 600_000 } },
  })
}

const foyer = { path: '/', change: inFoyer }

const branded = {
  path: '/',
  change(recording: Recording) {
    inFoyer(recording)
    const pictures = { 'salt-road': exampleBranding.pictures['salt-road'].small }
    const branding = { ...exampleBranding, pictures, legalPages: ['terms', 'privacy'] }
    Object.assign(Reflect.get(recording.answers, 'audience.welcome'), { branding })
  },
}

/** The recorded basket as a paid order. */
function orderIn({ seated, basket }: Recording, fate: Partial<CustomerPerformance> = {}): CustomerOrder {
  const { event } = seated.value
  const place = { name: event.location, addressLine: 'Hafenweg 12, Kiel' }
  return {
    ...basket,
    number: 'T02-000017',
    code: 'T02-000017-K7QXM2AB',
    status: 'sold',
    at: event.start,
    hasRunOut: false,
    performances: [{ ...event, place, state: 'coming', mayGiveUp: false, ...fate }],
    goneLines: [],
    givenBackMinor: 0,
    dueBack: [],
    mayCancel: false,
  }
}

/** A customer's own browser, with tickets for a postponed performance and a refund for a cancelled one. */
function withPurchases(recording: Recording) {
  inFoyer(recording)
  const { answers, basket } = recording
  const valid = {
    ...orderIn(recording, { movedFrom: '2026-01-09T19:30:00.000Z', mayGiveUp: true }),
    lines: basket.lines.map(line => ({ ...line, doorCode: testTicketCode })),
    canBeMailed: true,
  }
  const cancelled = {
    ...orderIn(recording, { state: 'cancelled' }),
    number: 'T02-000009',
    lines: [],
    goneLines: basket.lines,
    dueBack: [{ way: 'counter', amountMinor: basket.totalMinor }],
    canBeMailed: false,
  }
  Object.assign(answers, {
    'audience.welcome': {
      ...Reflect.get(answers, 'audience.welcome'),
      at: 'network',
      pays: undefined,
      prints: false,
    },
    'audience.rejoin': {},
    'audience.visit': { customer: { name: 'Mira Okafor' } },
    'audience.purchases': { orders: [valid, cancelled] },
    'audience.favourites': { eventIds: [] },
    'audience.subscriptions': { subscriptions: [] },
    'audience.inbox': { messages: [] },
  })
}

const left = (why: string, number: string, { basket }: Recording) => ({
  why,
  number,
  orderId: number,
  servedAt: 'T01',
  places: basket.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot })),
})

export const states: Record<string, GalleryState> = {
  'window/programme': {
    ...foyer,
    names: longNames,
    guest: () => ({}),
    shows: () => longNames['The Salt Road'],
  },
  'window/event': {
    ...foyer,
    names: longNames,
    guest: ({ seated }) => ({ view: { is: 'event', eventId: seated.value.event.eventId } }),
    shows: ({ guestText }) => guestText.event.prices,
  },
  'window/reserve': {
    ...foyer,
    names: longNames,
    guest: () => ({ view: { is: 'reserve' } }),
    shows: ({ guestText }) => guestText.reserving.emailHint,
  },
  'window/receipt': {
    ...foyer,
    guest: recording => ({
      service: { is: 'printed', order: orderIn(recording), receiptWays: ['paper', 'typed-address'] },
    }),
    shows: ({ guestText }) => guestText.receipt.print,
  },
  'window/branded': { ...branded, guest: () => ({}), shows: () => exampleBranding.hours },
  'window/branded-event': {
    ...branded,
    guest: ({ seated }) => ({ view: { is: 'event', eventId: seated.value.event.eventId } }),
    shows: () => exampleBranding.hours,
  },
  'window/register': {
    ...branded,
    guest: () => ({ view: { is: 'account' } }),
    shows: ({ guestText }) => guestText.account.newHere,
  },
  'window/tickets': {
    path: '/',
    change: withPurchases,
    guest: () => ({ view: { is: 'account' } }),
    shows: ({ guestText }) => guestText.order.dueBy.counter,
  },
  'window/code': {
    ...foyer,
    guest: () => ({ view: { is: 'code', purpose: 'password', email: 'mira@okafor.example' } }),
    shows: ({ guestText }) => guestText.mailedCode.title,
  },
  'window/unconfirmed': {
    ...foyer,
    answers: {
      'audience.visit': { customer: { name: 'Mira Okafor', isUnconfirmed: true } },
      'audience.purchases': { orders: [] },
      'audience.favourites': { eventIds: [] },
      'audience.subscriptions': { subscriptions: [] },
      'audience.inbox': { messages: [] },
    },
    guest: () => ({ view: { is: 'account' } }),
    shows: ({ guestText }) => guestText.mailedCode.unconfirmed,
  },
  'window/failing': {
    ...foyer,
    guest: recording => ({ service: { is: 'unknown', order: { ...orderIn(recording), status: 'paying' } } }),
    shows: ({ guestText }) => guestText.outOfOrder.paymentUnknown.what,
  },
  'counter/from-foyer': {
    path: '/counter/:seated',
    role: 'cashier',
    change(recording) {
      const orders = [
        left('not-printed', 'T02-000017', recording),
        left('card-unknown', 'T02-000018', recording),
      ]
      Object.assign(recording.answers, { 'audienceDesk.left': { orders } })
    },
    shows: ({ cutShortText }) => cutShortText.left.why['card-unknown'],
  },
}
