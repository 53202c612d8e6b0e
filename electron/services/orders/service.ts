import type { BuyerName, FindOrders, FoundOrders, OrderView } from '#shared/orders/find-orders'
import type { Place } from '#shared/orders/order'
import type { SeatOrder } from '#shared/orders/seat-order'
import type { FeedItem } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import { performancesIn } from './filtered'
import { type BuyerDirectory, createOrderSearch } from './find'
import { type EventParty, readParties } from './of-event'
import { orderOfSeat } from './of-seat'
import { createOrderIndex, type OrderIndex } from './order-index'
import { createOrderViews } from './view'

/** Finds and shows orders. The selling service changes them. */
export interface Orders {
  find(asked: FindOrders): Promise<FoundOrders>
  /** The performances that orders can be filtered by. */
  performances(): ReturnType<typeof performancesIn>
  /** A summary of every order, which the filters and the API's lists share. */
  index: OrderIndex
  /** Preloads the names that `find` searches, so that the first name search does not have to wait. */
  loadNames(): void
  /** The order that has bought or reserved a place, if any. */
  ofSeat(place: Place): Promise<SeatOrder | undefined>
  /** A live feed of one order. @throws Refusal `NOT_FOUND` */
  follow(orderId: string, signal: AbortSignal | undefined): AsyncIterable<FeedItem<OrderView, OrderView>>
  /** All parties with a place at the event, or only those of these orders, in alphabetical order. */
  partiesAt(eventId: string, orderIds?: Iterable<string>): Promise<EventParty[]>
  buyerNamed(username: string): Promise<BuyerName | undefined>
  /** Registers the buyer lookup, so that orders show their buyers' names and can be found by name. */
  askForBuyers(buyers: BuyerDirectory): void
  close(): void
}

/** A hosted terminal has no `customers` service. */
const nobody: BuyerDirectory = {
  find: async () => [],
  named: async () => new Map(),
  usernamesOf: async one => [one],
}

export function createOrders(terminal: Omit<TerminalParts, 'auditLog'>): Orders {
  const buyers = { ...nobody }
  const index = createOrderIndex(terminal)
  const options = { ...terminal, buyers, index }
  return {
    ...createOrderSearch(options),
    performances: () => performancesIn(terminal.replica.state),
    index,
    close: index.close,
    ofSeat: place => orderOfSeat(options, place),
    follow: createOrderViews(options).follow,
    partiesAt: (eventId, orderIds) => readParties(options, eventId, orderIds),
    buyerNamed: async username => (await buyers.named([username])).get(username),
    askForBuyers: ({ find, named, usernamesOf }) => void Object.assign(buyers, { find, named, usernamesOf }),
  }
}
