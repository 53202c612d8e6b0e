import { tickets } from '../format'

/** The titles for "not done" and "done", keyed by the action's name in the audit trail. */
const ends: Record<string, readonly [notDone: string, done: string]> = {
  sale: ['Not sold', 'Sold'],
  'payment-begun': ['Not sold', 'Sold'],
  reservation: ['Not reserved', 'Reserved'],
  'invoice-issued': ['No invoice issued', 'Invoice issued'],
  'card-asked': ['Not exchanged', 'Exchanged'],
  'card-replaced': ['Not sold', 'Sold'],
  exchange: ['Not exchanged', 'Exchanged'],
  refund: ['Not refunded', 'Refunded'],
  void: ['Not undone', 'Undone'],
  'paid-back': ['Refund not recorded', 'Refund recorded'],
}

/** Text for sales and steps that were interrupted when the till stopped. */
export const cutShortText = {
  title: (action: string, isDone: boolean) =>
    `${(ends[action] ?? ['Not changed', 'Changed'])[isDone ? 1 : 0]}: the till was interrupted`,
  tickets,
  unknown: 'If the customer paid, return their money.',
  unlessGiven: 'Skip this if you have already handed it over.',
  again: 'The order has not changed. Open it and try again.',
  noCard: 'The card was not charged.',
  askedCard: 'If the card was charged, resolve the pending card payment.',
  noGift: 'Nothing was taken from the gift card.',
  left: {
    title: 'Kiosk orders that need attention',
    why: { 'not-printed': 'Kiosk: paid, not printed', 'card-unknown': 'Kiosk: check the card payment' },
    print: 'Print',
    settle: 'Resolve',
    at: (till: string) => `at ${till}`,
  },
  given: 'Money returned',
  read: 'OK',
}
