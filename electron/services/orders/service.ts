import type { FindOrders, FoundOrders, OrderView } from '#shared/orders/find-orders'
import type { FeedItem } from '../../data/replica'
import type { TerminalParts } from '../../terminal/uses'
import { type BuyerDirectory, createOrderSearch } from './find'
import { type EventParty, readParties } from './of-event'
import { createOrderViews } from './view'

/** Finds and shows orders. The selling service changes them. */
export interface Orders {
  find(asked: FindOrders): Promise<FoundOrders>
  /** Begins to read the names that `find` looks through, so that the first search for one need not wait. */
  loadNames(): void
  /** One order, live. @throws Refusal `NOT_FOUND` */
  follow(orderId: string, signal: AbortSignal | undefined): AsyncIterable<FeedItem<OrderView, OrderView>>
  /** Everybody who has a place of the event, or those of these orders, from A to Z. */
  partiesAt(eventId: string, orderIds?: Iterable<string>): Promise<EventParty[]>
  /** From now on, orders are found by their buyers' names, and show them. */
  askForBuyers(buyers: BuyerDirectory): void
}

/** A hosted terminal has no customers' service. */
const nobody: BuyerDirectory = { find: async () => [], named: async () => new Map(), usernamesOf: async one => [one] }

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
