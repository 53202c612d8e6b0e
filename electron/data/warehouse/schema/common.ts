import { count, day, instant, text } from './column'

/** When something happened, in the venue's local time. */
export const when = {
  happened_at: instant,
  day: day,
  weekday: count,
  hour: count,
}

/** Who did it, and at which till. */
export const who = {
  terminal_id: text,
  seller: text,
}

export const ofOrder = {
  order_id: text,
  currency: text,
}
