import type { ShopQuestion } from '#shared/imports/ticketcd'
import type { ShopFileLine } from './lines'
import type { listKeys, ShopRecordValue } from './shapes'

/** An aggregate's position in the file. */
export type ShopFilePosition = Pick<ShopFileLine, 'line' | 'key'>

/** An inconsistency in a line, and what happens to that line if the rest is imported. */
export interface ShopImportQuestion extends ShopFilePosition {
  id: ShopQuestion
  text: string
}

export type AskShopQuestion = (where: ShopFilePosition, id: ShopImportQuestion['id'], text: string) => void

/** A function that adds a question to `questions`. */
export const askingInto =
  (questions: ShopImportQuestion[]): AskShopQuestion =>
  ({ line, key }, id, text) =>
    void questions.push({ id, line, key, text })

export interface ShopUser extends Omit<ShopRecordValue<'user'>, 'email'> {
  where: ShopFilePosition
  /** The username in the venue, and the one in TickETCD. */
  username: string
  oldName: string
  email: string | undefined
}

export interface ShopOffer extends ShopRecordValue<'ticket'> {
  where: ShopFilePosition
  /** The id of both the offer's ticket type and its area. */
  type: string
  name: string
  /** How many of the offer's places are taken by the accepted sales. */
  sold: number
}

export interface ShopEvent extends ShopRecordValue<'event'> {
  where: ShopFilePosition
  eventId: string
  oldId: string
  /** Keyed by name. */
  offers: Map<string, ShopOffer>
}

export interface ShopSale {
  event: ShopEvent
  tickets: { offer: ShopOffer; quantity: number }[]
  /** Absent for tickets that the file counts as sold without a matching purchase. `n` is the purchase's position in its list. */
  purchase?: { where: ShopFilePosition; buyer: ShopUser; date: ShopRecordValue<'event'>['date']; n: number }
}

/** Everything in a file that can be imported. */
export interface ImportedShop {
  users: ShopUser[]
  events: ShopEvent[]
  sales: ShopSale[]
  favourites: { user: ShopUser; event: ShopEvent }[]
  notifications: ({ user: ShopUser; event: ShopEvent } & ShopRecordValue<'notification'>)[]
  lists: Record<keyof typeof listKeys, string[]>
  questions: ShopImportQuestion[]
  /** The names of the fields that TickETCD does not have. */
  unreadFields: string[]
}
