import { tickets } from '../format'

/** The titles for "not done" and "done", by the action's name in the audit trail. */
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
  'paid-back': ['Not saved as paid back', 'Paid back'],
}

/** The strings for sales and steps that were interrupted when the till stopped. */
export const cutShortText = {
  title: (action: string, isDone: boolean) =>
    `${(ends[action] ?? ['Not changed', 'Changed'])[isDone ? 1 : 0]}: the till stopped`,
  tickets,
  unknown: 'If the customer paid, give the money back.',
  unlessGiven: 'Only if you have not given it already.',
  again: 'The order is as it was: do it again there.',
  noCard: 'The card was not charged.',
  askedCard: 'If the card was charged, answer the open card payment.',
  noGift: 'Nothing was taken from the gift card.',
  left: {
    title: 'Left to the counter by the audience’s window',
    why: { 'not-printed': 'Foyer: paid, not printed', 'card-unknown': 'Foyer: check the card payment' },
    print: 'Print',
    settle: 'Settle',
    at: (till: string) => `at ${till}`,
  },
  given: 'Given back',
  read: 'OK',
}
