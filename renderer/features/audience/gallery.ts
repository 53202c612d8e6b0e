import { usualAudienceRules } from '#shared/audience/audience'
import type { Recording } from '../../gallery/recording'
import type { State } from '../../gallery/state'
import { longNames } from '../../gallery/troubles'

/** The recorded till is a machine in the foyer, and its guest has the recorded basket. */
function inFoyer({ answers, seated, basket }: Recording) {
  const welcome = { ...answers['system.welcome'], rules: usualAudienceRules }
  Object.assign(answers, {
    'audience.welcome': { ...welcome, deviceName: 'T01', at: 'foyer', pays: 'driven', prints: true },
    'audience.events': answers['events.feed'],
    'audience.house': seated,
    'audience.visit': { basket: { ...basket, feeMinor: 0, deadlineInMs: 600_000 } },
  })
}

const foyer = { path: '/', change: inFoyer }

const left = (why: string, number: string, { basket }: Recording) => ({
  why,
  number,
  orderId: number,
  servedAt: 'T01',
  places: basket.lines.map(({ eventId, areaId, slot }) => ({ eventId, areaId, slot })),
})

export const states: Record<string, State> = {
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
  'window/failing': {
    ...foyer,
    guest({ answers }) {
      const { order } = answers['orders.view'].value
      const shown = { ...order, status: 'paying', code: '', at: order.startedAt, mayCancel: false } as const
      return { service: { is: 'unknown', order: shown } }
    },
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
