import { newId } from '#shared/base/ids'
import { passagesThatCount } from '#shared/door/entry'
import { placeId } from '#shared/door/listed-order'
import { tillElsewhere } from '#shared/orders/elsewhere'
import type { Order, Place } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { Connection } from '../../../../cluster/etcd/model'
import { absent, put } from '../../../../cluster/etcd/txn'
import { keyspace } from '../../../../data/keyspace'
import type { ReplicaState } from '../../../../data/replica'
import { dayAt } from '../../../../terminal/venue-day'

/** How `enteredTickets` names a ticket. */
export const ticketAt = (place: Place): string => `${place.eventId} ${placeId(place)}`

/** By order, the performance and the place of each ticket that has come in. @param isAnyScan also of those whose scan an usher has taken back */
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
 * Lets in the tickets that the old system has scanned, so that doors and reports count them like any other.
 * @param entered those of the order that have come in already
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
 * Whether an earlier state of an order has these tickets as they came in: paid, with their barcodes and their old scans.
 * @param earlier undefined if the order would go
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
