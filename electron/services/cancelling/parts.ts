import type { Event } from '#shared/events/event'
import { keyspace } from '../../data/keyspace'
import { found } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import type { Customers } from '../customers'
import type { Orders } from '../orders'
import type { SellingService } from '../selling'

export type CancellationDependencies = TerminalParts & {
  customers: Customers
  orders: Orders
  selling: SellingService
}

/** Reads the current event from the cluster. @throws Refusal `NOT_FOUND` */
export const readEvent = async ({ connection }: CancellationDependencies, eventId: string): Promise<Event> =>
  keyspace.event.read(found(await connection.get(keyspace.event.key(eventId)), 'event', eventId))
