import type { Sentence } from '../../languages/sentence'

const payWhatIsDue =
  'Fetch the order, and record each refund that is due and yours to pay with POST /orders/{orderId}/refunds.'

/** Clients rely on the error code. If the code is not specific enough, the error's details include one of these as `situation`. */
export const situations = {
  'held-event-cancelled': {
    what: 'The hold has ended, and one of its events is cancelled.',
    next: 'Unless it became an order, refund what you have charged for it.',
  },
  'event-cancelled': {
    what: 'An event in this order is cancelled, so its tickets are returned automatically.',
    next: payWhatIsDue,
  },
  'no-tickets': {
    what: 'The order has no such tickets, or they have already been returned.',
    next: payWhatIsDue,
  },
  'not-postponed': {
    what: 'The event was not postponed after these tickets were bought.',
    next: 'They remain valid. Only the box office can refund them.',
  },
} satisfies Record<string, Sentence>

export type ApiSituation = keyof typeof situations
