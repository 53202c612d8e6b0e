import type { Connection } from '../../../../cluster/model'
import { keyspace } from '../../../../keyspace'

/** By order, the performance and the place of each ticket that has come in. */
export async function enteredTickets(connection: Connection): Promise<Map<string, string[]>> {
  const tickets = new Map<string, string[]>()
  for await (const { kvs } of connection.pages(keyspace.entry.prefix(), { keysOnly: true }))
    for (const { key } of kvs) {
      const [eventId, , orderId = '', ticketId] = keyspace.entry.parts(key) ?? []
      tickets.set(orderId, [...(tickets.get(orderId) ?? []), `${eventId} ${ticketId}`])
    }
  return tickets
}
