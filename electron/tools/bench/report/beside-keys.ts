import type { Event } from '#shared/events/event'
import type { Order } from '#shared/orders/order'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { readReport } from '../../../data/warehouse/reports/read'
import type { Store } from '../../../data/warehouse/store'
import { type BenchPair, interleavedPairs } from '../measure'

/** Revenue by type of event, in minor units. */
type FiguresByKey = ReadonlyMap<string, number>

/** Measures how many milliseconds it takes to get revenue by event type, both from the reporting copy and from the keys. */
export async function measureBesideKeys(
  connection: Connection,
  store: Store,
  pairs: number,
): Promise<BenchPair[]> {
  const answers = new Set<string>()
  const timed = async (ask: () => Promise<FiguresByKey>) => {
    const from = performance.now()
    const answer = await ask()
    const ms = performance.now() - from
    answers.add(JSON.stringify([...answer].sort()))
    return ms
  }
  const measured = await interleavedPairs(pairs, {
    ours: () => timed(() => fromCopy(store)),
    raw: () => timed(() => fromKeys(connection)),
  })
  if (answers.size > 1) throw new Error('The two ways do not come to the same sum')
  return measured
}

async function fromCopy(store: Store): Promise<FiguresByKey> {
  const filter = { from: '1970-01-01', until: '9999-12-31' }
  const rows = await readReport(store, 'by-event-type', filter)
  return new Map(rows.map(row => [String(row[0]), Number(row.at(-1))]))
}

/** Reads and adds up every order, page by page and without validation, as TickETCD did. */
async function fromKeys(connection: Connection): Promise<FiguresByKey> {
  const types = new Map<string, string>()
  for await (const { kvs } of connection.pages(keyspace.event.prefix()))
    for (const { value } of kvs) {
      const { eventId, type } = JSON.parse(value) as Event
      types.set(eventId, type)
    }
  const taken = new Map<string, number>()
  for await (const { kvs } of connection.pages(keyspace.order.prefix()))
    for (const { value } of kvs) {
      const { lines, status } = JSON.parse(value) as Order
      if (status !== 'sold') continue
      for (const { eventId, priceMinor } of lines) {
        const type = types.get(eventId) ?? '?'
        taken.set(type, (taken.get(type) ?? 0) + priceMinor)
      }
    }
  return taken
}
