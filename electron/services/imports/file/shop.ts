import type { ShopQuestion } from '#shared/imports/ticketcd'
import type { Line } from './lines'
import type { listKeys, Value } from './shapes'

/** Where an aggregate stands in the file. */
export type Where = Pick<Line, 'line' | 'key'>

/** What does not add up in a line, and what becomes of the line if the rest comes in. */
export interface Question extends Where {
  id: ShopQuestion
  text: string
}

export type Ask = (where: Where, id: Question['id'], text: string) => void

/** A function that adds a question to `questions`. */
export const askingInto =
  (questions: Question[]): Ask =>
  ({ line, key }, id, text) =>
    void questions.push({ id, line, key, text })

export interface ShopUser extends Omit<Value<'user'>, 'email'> {
  where: Where
  /** The username in the venue, and the one in TickETCD. */
  username: string
  oldName: string
  email: string | undefined
}

export interface Offer extends Value<'ticket'> {
  where: Where
  /** The id of its ticket type and of its area. */
  type: string
  name: string
  /** How many of its places the accepted sales take. */
  sold: number
}

export interface ShopEvent extends Value<'event'> {
  where: Where
  eventId: string
  oldId: string
  /** By name. */
  offers: Map<string, Offer>
}

export interface Sale {
  event: ShopEvent
  tickets: { offer: Offer; quantity: number }[]
  /** Absent for tickets that the file counts as sold, and that no purchase explains. `n` is its place in its list. */
  purchase?: { where: Where; buyer: ShopUser; date: Value<'event'>['date']; n: number }
}

/** Everything of a file that can come in. */
export interface Shop {
  users: ShopUser[]
  events: ShopEvent[]
  sales: Sale[]
  favourites: { user: ShopUser; event: ShopEvent }[]
  notifications: ({ user: ShopUser; event: ShopEvent } & Value<'notification'>)[]
  lists: Record<keyof typeof listKeys, string[]>
  questions: Question[]
  /** The names of the fields that TickETCD does not have. */
  unreadFields: string[]
}
