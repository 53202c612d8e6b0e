import { newId } from '#shared/base/ids'
import { passagesThatCount } from '#shared/door/entry'
import { tillElsewhere } from '#shared/orders/elsewhere'
import type { Order, Place } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import { placeId } from '#shared/orders/ticket-id'
import type { Connection } from '../../../../cluster/etcd/model'
import { absent, put } from '../../../../cluster/etcd/txn'
import { keyspace } from '../../../../data/keyspace'
import type { ReplicaState } from '../../../../data/replica'
import { dayAt } from '../../../../terminal/venue-day'

/** The key that `enteredTickets` uses for a ticket. */
export const ticketAt = (place: Place): string => `${place.eventId} ${placeId(place)}`

/**
 * The performance and place of each admitted ticket, keyed by order. @param isAnyScan also include scans that an usher
 * has undone
 */
export async function enteredTickets(
  connection: Connection,
  { isAnyScan = false } = {},
): Promise<Map<string, string[]>> {
  const tickets = new Map<string, string[]>()
  for await (const { kvs } of connection.pages(keyspace.entry.prefix()))
    for (const kv of kvs) {
      if (
        !isAnyScan &&
        kv.value.includes('takesBack') &&
        passagesThatCount(keyspace.entry.read(kv).passages).length === 0
      )
        continue
      const [eventId, , orderId = '', ticketId] = keyspace.entry.parts(kv.key) ?? []
      tickets.set(orderId, [...(tickets.get(orderId) ?? []), `${eventId} ${ticketId}`])
    }
  return tickets
}

/**
 * Marks tickets scanned by the old system as admitted, so that doors and reports count them like any other.
 * @param entered the order's tickets that have already been admitted
 */
export function oldScans(state: ReplicaState, order: Order, entered: readonly string[], at: string) {
  const keys = order.lines
    .filter(line => order.elsewhere?.tickets.some(old => old.wasScanned && isSamePlace(old, line)))
    .filter(line => !entered.includes(ticketAt(line)))
    .map(line =>
      keyspace.entry.key(
        line.eventId,
        dayAt(state, Date.parse(state.inventories.get(line.eventId)?.event?.value.start ?? line.eventStart)),
        order.orderId,
        placeId(line),
      ),
    )
  const passage = () => ({
    scanId: newId(),
    way: 'in' as const,
    at,
    terminalId: tillElsewhere,
    how: 'import',
  })
  return {
    keys,
    guards: keys.map(key => absent(key)),
    ops: keys.map(key => put(key, keyspace.entry.encode({ passages: [passage()] }))),
  }
}

/**
 * Whether reverting an order to `earlier` keeps its admitted tickets intact: paid, with the same barcodes and old scans.
 * @param earlier undefined if the order would be removed
 */
export function keepsEntries(order: Order, earlier: Order | undefined, entered: readonly string[]): boolean {
  return entered.every(ticket => {
    const [now, then] = [order, earlier].map(version =>
      version?.elsewhere?.tickets.find(old => !old.isCancelled && ticketAt(old) === ticket),
    )
    return (
      earlier?.status === 'sold' && then && then.code === now?.code && then.wasScanned === now?.wasScanned
    )
  })
}
