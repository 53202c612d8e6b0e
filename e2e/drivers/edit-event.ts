import type { Page } from '@playwright/test'
import type { Event, TicketType } from '#shared/events/event'
import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { connectTo } from './cluster'
import type { TillDriver } from './till'

/** Lets a test edit the event that a counter is showing, as a manager would, and restore the event afterwards. */
export async function editEvent(till: TillDriver, page: Page) {
  const keys = connectTo(till.endpoints)
  const eventId = decodeURIComponent(new URL(page.url()).hash.split('/').at(-1) ?? '')
  const prefix = keyspace.ticketType.prefix(eventId)
  const { kvs: types } = await keys.range(prefix, `${prefix.slice(0, -1)};`)
  const [event] = (await keys.range(keyspace.event.key(eventId), `${keyspace.event.key(eventId)}\0`)).kvs
  if (!event) throw new Error(`There is no event ${eventId}`)
  const write = (success: ReturnType<typeof put>[]) => keys.txn({ compare: [], success })
  return {
    types: (change: (type: TicketType) => TicketType) =>
      write(types.map(kv => put(kv.key, keyspace.ticketType.encode(change(keyspace.ticketType.read(kv)))))),
    event: (change: (event: Event) => Event) =>
      write([put(event.key, keyspace.event.encode(change(keyspace.event.read(event))))]),
    async back() {
      await write([event, ...types].map(({ key, value }) => put(key, value)))
      keys.close()
    },
  }
}
