import { lossesAt } from '#shared/cancelling/called-off'
import type { Event } from '#shared/events/event'
import type { Place } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { claimKey } from '../../data/keyspace'
import type { Uses } from '../../terminal/uses'
import { allOrders } from './read'

/** Cached search results expire after this time, because a recovery may have restored orders. */
const searchLastsMs = 3_600_000

/**
 * Finds the ids of the orders that had these places at cancelled events. Their claims are gone, so all orders are scanned
 * once for all such events, and the result is cached.
 */
export function createCancelledSeats({
  connection,
  replica,
  clock,
}: Uses<'connection' | 'replica' | 'clock'>) {
  let known: { of: string; atMs: number; owners: ReturnType<typeof search> } | undefined

  async function search(events: readonly Event[]) {
    const owners = new Map<string, string[]>()
    const names = events.map(({ eventId }) => `"${eventId}"`)
    for await (const { order } of allOrders(connection, {
      where: kv => names.some(name => kv.value.includes(name)),
    })) {
      const lost = events.flatMap(event => lossesAt(order, event)).flatMap(({ lines }) => lines)
      // The cancellation may not have been applied to this order yet.
      for (const key of [...lost, ...keptLines(order)].map(claimKey))
        owners.set(key, [order.orderId, ...(owners.get(key) ?? [])])
    }
    return owners
  }

  return async (places: readonly Place[]): Promise<string[]> => {
    if (places.length === 0) return []
    const events = [...replica.state.inventories.values()].flatMap(({ event }) =>
      event?.value.cancellation ? event.value : [],
    )
    const of = JSON.stringify([replica.epoch, events.map(({ eventId }) => eventId)])
    if (known?.of !== of || clock.now() - known.atMs > searchLastsMs)
      known = { of, atMs: clock.now(), owners: search(events) }
    const owners = await known.owners.catch((error: unknown) => {
      known = undefined
      throw error
    })
    return places.flatMap(place => owners.get(claimKey(place)) ?? [])
  }
}
