import type { FindOrders, FoundOrders, OrderView } from '#shared/orders/find-orders'
import type { FeedItem } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import { type BuyerDirectory, createOrderSearch } from './find'
import { type EventParty, readParties } from './of-event'
import { createOrderViews } from './view'

/** Finds and shows orders. The selling service changes them. */
export interface Orders {
  find(asked: FindOrders): Promise<FoundOrders>
  /** Preloads the names that `find` searches, so that the first name search does not have to wait. */
  loadNames(): void
  /** A live feed of one order. @throws Refusal `NOT_FOUND` */
  follow(orderId: string, signal: AbortSignal | undefined): AsyncIterable<FeedItem<OrderView, OrderView>>
  /** All parties with a place at the event, or only those of these orders, in alphabetical order. */
  partiesAt(eventId: string, orderIds?: Iterable<string>): Promise<EventParty[]>
  /** Registers the buyer lookup, so that orders show their buyers' names and can be found by name. */
  askForBuyers(buyers: BuyerDirectory): void
}

/** A hosted terminal has no `customers` service. */
const nobody: BuyerDirectory = {
  find: async () => [],
  named: async () => new Map(),
  usernamesOf: async one => [one],
}

export function createOrders(terminal: Omit<TerminalParts, 'auditLog'>): Orders {
  const buyers = { ...nobody }
  const options = { ...terminal, buyers }
  return {
    ...createOrderSearch(options),
    follow: createOrderViews(options).follow,
    partiesAt: (eventId, orderIds) => readParties(options, eventId, orderIds),
    askForBuyers: ({ find, named, usernamesOf }) => void Object.assign(buyers, { find, named, usernamesOf }),
  }
}
