import { type BulkheadPolicy, bulkhead } from 'cockatiel'
import { type ApiKey, actorOf, isLimited, unpaidShare } from '#shared/api/api-keys'
import { apiError } from '#shared/api/http/errors'
import type { Place } from '#shared/orders/order'
import { capacityOf } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import type { Unattended } from '../selling'
import type { HoldRequest } from './holds'
import { basketsOf } from './keys'
import { followReservations } from './reservations'

/** Runs `take` if the key's holds and reservations would stay within its share of each event. @throws `SHARE_USED_UP` */
export type WithinShare = <Held>(
  terminal: Unattended,
  key: ApiKey,
  request: HoldRequest,
  take: () => Promise<Held>,
) => Promise<Held>

/** A hold or a reservation. */
interface Unpaid {
  orderId: string
  lines: readonly Place[]
}

const placesAt = (eventId: string, all: readonly Unpaid[]): number =>
  all.flatMap(({ lines }) => lines).filter(line => line.eventId === eventId).length

/**
 * An API key's holds are processed one at a time on each till. Concurrent calls at different tills can each take the last
 * places in the key's share.
 */
export function createShares(options: Uses<'connection' | 'replica'>): WithinShare {
  const { replica } = options
  const reservations = followReservations(options)
  const turns = new Map<string, BulkheadPolicy>()

  /** The events for which a request would exceed the key's share. A hold can always shrink, and `take` refuses unknown events. */
  function overrun(key: ApiKey, { holdId, tickets }: HoldRequest, all: readonly Unpaid[]) {
    return [...new Set(tickets.map(ticket => ticket.eventId))].flatMap(eventId => {
      const wanted = tickets
        .filter(ticket => ticket.eventId === eventId)
        .reduce((sum, ticket) => sum + ('count' in ticket ? ticket.count : 1), 0)
      const changed = all.filter(({ orderId }) => orderId === holdId)
      const more = wanted - placesAt(eventId, changed)
      const inventory = replica.state.inventories.get(eventId)
      if (more <= 0 || !inventory?.event) return []
      const limit = Math.max(
        unpaidShare.placesAtLeast,
        Math.floor((capacityOf(inventory) * (key.sharePercent ?? 0)) / 100),
      )
      const unpaid = placesAt(eventId, all)
      return unpaid + more > limit ? { eventId, limit, unpaid } : []
    })
  }

  async function requireRoom({ selling }: Unattended, key: ApiKey, request: HoldRequest) {
    // Read in this order, so that a hold that turns into a reservation in between is not missed.
    const baskets = basketsOf(replica.state, key)
    let unpaid: readonly Unpaid[] = [...baskets, ...((await reservations()).get(key.name) ?? [])]
    const without = (gone: readonly Unpaid[]) =>
      unpaid.filter(({ orderId }) => !gone.some(order => order.orderId === orderId))
    // Uncollected reservations must not block the shop permanently. Release them, but only if doing so frees enough
    // places.
    const overdue = overrun(key, request, unpaid).length > 0 ? await selling.overdue.noShows() : []
    for (const order of overrun(key, request, without(overdue)).length === 0 ? overdue : []) {
      const own = unpaid.filter(({ orderId }) => orderId === order.orderId)
      const helps = overrun(key, request, unpaid).some(({ eventId }) => placesAt(eventId, own) > 0)
      if (helps && (await selling.overdue.release(actorOf(key), order))) unpaid = without(own)
    }
    const [usedUp] = overrun(key, request, unpaid)
    if (usedUp) throw apiError('SHARE_USED_UP', usedUp)
  }

  return (terminal, key, request, take) => {
    if (!isLimited(key)) return take()
    const turn = turns.get(key.keyId) ?? bulkhead(1, Number.MAX_SAFE_INTEGER)
    turns.set(key.keyId, turn)
    return turn.execute(() => requireRoom(terminal, key, request).then(take))
  }
}
