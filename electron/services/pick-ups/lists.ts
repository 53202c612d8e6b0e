import { isListed } from '#shared/events/event'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import type { CollectionList } from '#shared/pick-ups/contract'
import { keyspace } from '../../data/keyspace'
import type { Touched } from '../../data/replica'
import { readingAgain } from '../../terminal/read-again'
import { orderIdIn, orderKey, readOrders } from '../orders'
import { type CollectionDependencies, mayBeListed, statusesOf } from './status'

/** The keys that a row depends on, in addition to the order. */
const kinds = [
  keyspace.envelope,
  keyspace.pickup,
  keyspace.mail,
  keyspace.event,
  keyspace.entry,
  keyspace.wish,
]
const mayChangeRows = (touched: Touched) => kinds.some(({ name }) => touched.kinds.has(name))

export function createLists(parts: CollectionDependencies, isPrinting: (eventId: string) => boolean) {
  const { orders, connection, replica, clock } = parts
  const isOver = ({ eventId, eventStart }: TicketLine) =>
    !isListed(replica.state.inventories.get(eventId)?.event?.value ?? { start: eventStart }, clock.now())
  const { follow, refresh } = readingAgain(parts)
  async function liesPrinted(orderId: string): Promise<boolean> {
    const envelope = keyspace.envelope.decode(
      (await connection.get(keyspace.envelope.key(orderId)))?.value ?? '{}',
    )
    return envelope.ok && envelope.value.printed !== undefined && !envelope.value.collected
  }
  return {
    refresh,
    list({ eventId }: { eventId: string }, signal: AbortSignal | undefined) {
      // Only the first read fetches all the event's orders. Later reads fetch only named orders and changed ones.
      let named = new Set<string>()
      let changed: string[] | undefined
      async function read(): Promise<CollectionList> {
        const orderIds = changed && new Set([...named, ...changed])
        changed = []
        const parties = (await orders.partiesAt(eventId, orderIds)).filter(mayBeListed)
        named = new Set(parties.map(({ order }) => order.orderId))
        const rows = (await statusesOf(parts, parties)).map(({ row }) => row)
        return { rows, isPrinting: isPrinting(eventId) }
      }
      function concerns(touched: Touched) {
        const own = [...touched.orders]
          .map(orderIdIn)
          .filter(id => touched.events.has(eventId) || named.has(id))
        changed = touched.anew ? undefined : changed?.concat(own)
        return own.length > 0 || mayChangeRows(touched)
      }
      return follow(read, concerns, signal)
    },
    ofOrder({ orderId }: { orderId: string }, signal: AbortSignal | undefined) {
      async function read() {
        const lines = (await readOrders(connection, [orderId])).flatMap(({ order }) => keptLines(order))
        const [line] = lines
        if (!line) return { hasSpareEnvelope: await liesPrinted(orderId) }
        const parties = await orders.partiesAt(line.eventId, [orderId])
        const row = (await statusesOf(parts, parties.filter(mayBeListed)))[0]?.row
        // Tickets cannot be left for collection once the performance is over.
        return { row: row?.state === 'delivered' && lines.every(isOver) ? undefined : row }
      }
      return follow(read, touched => touched.orders.has(orderKey(orderId)) || mayChangeRows(touched), signal)
    },
  }
}
