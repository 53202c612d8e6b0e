import type { DoorException } from '#shared/door/contract'
import { listedOrder } from '#shared/door/listed-order'
import { allUnder } from '../../cluster/etcd/all-under'
import { keyspace } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import type { Orders } from '../orders'
import type { DoorList, ListedEntry } from './list'
import { exceptionsAmong } from './views'

/** The door exceptions from the dates that a performance was postponed from. No door list tracks those dates any more. */
export async function readEarlierExceptions(
  { connection, replica, orders }: Uses<'connection' | 'replica'> & { orders: Orders },
  list: DoorList,
  eventId: string,
): Promise<DoorException[]> {
  const event = replica.state.inventories.get(eventId)?.event?.value
  if (!event || !(event.postponement || event.rescheduled)) return []
  const entries = new Map<string, ListedEntry>()
  for (const kv of await allUnder(connection, keyspace.entry.prefix(eventId)))
    if (!list.isEntryOf(kv.key, event)) list.takeEntry(kv, entries)
  const nameless = exceptionsAmong(list, entries, new Map(), { isCalledOff: true })
  const parties = await orders.partiesAt(eventId, new Set(nameless.map(({ orderId }) => orderId)))
  const listed = new Map(parties.map(({ order, name }) => [order.orderId, listedOrder(order, name)]))
  return exceptionsAmong(list, entries, listed, { isCalledOff: true })
}
