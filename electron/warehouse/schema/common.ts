import { count, day, instant, text } from './column'

/** When something happened, in the house's own time. */
export const when = {
  happened_at: instant('When it happened, in UTC.'),
  day: day(
    'The business day it belongs to: a sale at one in the morning is the evening’s, not the next day’s.',
  ),
  weekday: count('The weekday of that business day: 1 is Monday, 7 is Sunday.'),
  hour: count('The hour on the house’s clock, 0 to 23.'),
}

/** Who did it, and at which till. */
export const who = {
  terminal_id: text('The till it was done at, such as T03.'),
  seller: text('The username of who did it.'),
}

export const ofOrder = {
  order_id: text('The order it stands in.'),
  currency: text('The order’s currency, such as EUR. Amounts in two currencies are never added up.'),
}
