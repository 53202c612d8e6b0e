import type { Connection } from '../../cluster/etcd/model'
import { keyspace, prefixEnd } from '../keyspace'
import type { Store } from './store'

const countsAtOnce = 8

/** The number of claimed places in each event, according to its orders. */
const claimedByOrders = `
  SELECT event_id, coalesce(sold, 0) + coalesce(kept, 0) FROM events
    LEFT JOIN (SELECT event_id, sum(quantity) AS sold FROM tickets GROUP BY event_id) USING (event_id)
    LEFT JOIN (SELECT event_id, count(*) AS kept FROM reservations GROUP BY event_id) USING (event_id)`

/**
 * The claim prefixes of the events that might have blocks, meaning events with more claims than their orders account for.
 * The orders already cover most claims, and reading them all would make a rebuild 50 % slower.
 * @param store must contain every order at this revision
 */
export async function withBlocks(store: Store, connection: Connection, revision: number): Promise<string[]> {
  const found = await store.read(reader => reader.runAndReadAll(claimedByOrders))
  const events = found.getRows()
  const prefixes: string[] = []
  const countNext = async (): Promise<void> => {
    for (let event = events.pop(); event; event = events.pop()) {
      const [eventId, claimed] = event
      const prefix = keyspace.claim.prefix(String(eventId))
      const { count } = await connection.range(prefix, prefixEnd(prefix), { countOnly: true, revision })
      if (count !== Number(claimed)) prefixes.push(prefix)
    }
  }
  await Promise.all(Array.from({ length: countsAtOnce }, countNext))
  return prefixes
}
