import { isRefusal, type Refusal } from '#shared/contract/refusals'
import { depositedMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { isSamePlace } from '#shared/orders/order-rules'
import type { OverduePlace, PlaceSelection, Released } from '#shared/selling/contract'
import { keyspace } from '../../../data/keyspace'
import { keptOf, locksIn } from '../../../data/replica'
import { reservationClockMs } from '../../../terminal/trusted-date'
import type { Uses } from '../../../terminal/uses'
import { readEntries } from '../../orders'
import type { OrderChanges } from '../changes'
import { placesWanted } from '../places/sold-out'
import type { Seller } from '../seller'

/** A reservation that is past its deadline. It can still be collected, because its places are kept until a till needs them. */
export type OverdueOrder = Order & { reservedUntil: string }

export interface Overdue {
  /** The reservations that are overdue by every till's clock, earliest first. One with a deposit is never overdue. */
  list(): Promise<OverdueOrder[]>
  /**
   * The overdue reservations whose places can be resold, because none of their tickets has been admitted at a door.
   * @param eventId limits them to those with a ticket for this event
   */
  noShows(eventId?: string): Promise<OverdueOrder[]>
  /** Releases a reservation. @returns false if the reservation could no longer be released */
  release(by: Seller, order: OverdueOrder): Promise<boolean>
  /**
   * Runs `hold`. If it fails only because overdue reservations have the places, releases those reservations, reports
   * each to `onReleased`, and retries.
   */
  makingRoom<T>(
    by: Seller,
    wanted: readonly PlaceSelection[],
    hold: () => Promise<T>,
    onReleased: (released: Released) => void,
  ): Promise<T>
}

/** Maximum attempts when other tills take the released places first. */
const triesAtMost = 3
const readAtOnce = 20

interface OverdueOptions extends Uses<'connection' | 'replica' | 'clock'> {
  releaseReservation: OrderChanges['releaseReservation']
}

export function createOverdue(options: OverdueOptions): Overdue {
  const { connection, replica, releaseReservation } = options
  /** Cached orders by key. Each is reread when the replica shows a different revision. */
  const read = new Map<string, { modRevision: number | undefined; order: Order | undefined }>()

  const readOrder = async (key: string, modRevision: number | undefined): Promise<void> => {
    const kv = await connection.get(key)
    const decoded = kv && keyspace.order.decode(kv.value)
    read.set(key, { modRevision, order: decoded?.ok ? (decoded.value as Order) : undefined })
  }

  const list = async (): Promise<OverdueOrder[]> => {
    const { reservations } = replica.state
    const nowMs = reservationClockMs(options)
    for (const key of read.keys()) if (!reservations.has(key)) read.delete(key)
    const isOver = (until: string) => Date.parse(until) <= nowMs
    // A reservation that is locked or has a payment link may have been paid.
    const locks = locksIn(replica.state)
    const requests = keptOf(replica.state, keyspace.paymentRequest).values()
    const linked = new Set([...requests].map(({ orderId }) => keyspace.order.key(orderId)))
    // For some reservations the replica has only the claims, not the deadline.
    const perhaps = [...reservations].filter(
      ([key, known]) => !locks.has(key) && !linked.has(key) && (!known || isOver(known.until)),
    )
    const unread = perhaps.filter(
      ([key, known]) => read.get(key)?.modRevision !== known?.modRevision || !read.has(key),
    )
    for (let from = 0; from < unread.length; from += readAtOnce)
      await Promise.all(
        unread.slice(from, from + readAtOnce).map(([key, known]) => readOrder(key, known?.modRevision)),
      )
    return perhaps
      .flatMap(([key]) => {
        const order = read.get(key)?.order
        const until =
          order?.status === 'reserved' && depositedMinor(order) === 0 ? order.reservedUntil : undefined
        return order && until && isOver(until) ? [{ ...order, reservedUntil: until }] : []
      })
      .sort((a, b) => Date.parse(a.reservedUntil) - Date.parse(b.reservedUntil))
  }

  const noShows = async (eventId?: string): Promise<OverdueOrder[]> => {
    const overdue = (await list()).filter(
      ({ lines }) => eventId === undefined || lines.some(line => line.eventId === eventId),
    )
    const entries = await Promise.all(overdue.map(order => readEntries(options, order)))
    return overdue.filter((_, n) => entries[n]?.length === 0)
  }

  const release = async (by: Seller, { orderId, reservedUntil: until }: OverdueOrder): Promise<boolean> => {
    // Every terminal derives the same step id, so a second terminal finds that the step is already done.
    const operationId = `expired.${orderId}.${Date.parse(until)}`
    try {
      await releaseReservation(
        { ...by, approvedBy: undefined },
        { orderId, operationId, why: 'expired', until },
      )
      return true
    } catch (error) {
      // The reservation was collected, extended or released in the meantime.
      if (isRefusal(error)) return false
      throw error
    }
  }

  /**
   * The overdue reservations to release so that a refused hold can succeed. Empty if releasing them would not be enough,
   * or if other claims also block the hold.
   */
  const neededBy = async (wanted: readonly PlaceSelection[], refusal: unknown): Promise<OverdueOrder[]> => {
    if (isRefusal(refusal, 'SEAT_TAKEN')) {
      const { taken } = refusal.data
      if (taken.length === 0 || taken.some(({ state }) => state !== 'reservation')) return []
      const overdue = await noShows()
      const owners = taken.map(place =>
        overdue.find(({ lines }) => lines.some(line => isSamePlace(line, place))),
      )
      return owners.includes(undefined) ? [] : [...new Set(owners.flatMap(owner => owner ?? []))]
    }
    if (!isRefusal(refusal, 'SOLD_OUT')) return []
    const isWanted = placesWanted(replica, wanted, refusal)
    let missing = countOf(wanted, refusal) - refusal.data.left
    const needed: OverdueOrder[] = []
    for (const order of isWanted ? await noShows() : []) {
      const count = order.lines.filter(line => isWanted?.(line)).length
      if (count === 0) continue
      needed.push(order)
      missing -= count
      if (missing <= 0) return needed
    }
    return []
  }

  return {
    list,
    noShows,
    release,
    async makingRoom(by, wanted, hold, onReleased) {
      for (let tries = 1; ; tries++) {
        try {
          return await hold()
        } catch (error) {
          const needed = tries <= triesAtMost ? await neededBy(wanted, error) : []
          if (needed.length === 0) throw error
          for (const order of needed)
            if (await release(by, order)) {
              const { number, customerName: name, reservedUntil: until } = order
              onReleased({ number, until, ...(name && { name }) })
            }
        }
      }
    },
  }
}

function countOf(wanted: readonly PlaceSelection[], { data }: Refusal<'SOLD_OUT'>): number {
  return wanted.reduce((sum, want) => {
    if (want.pick === 'slot') return sum
    return sum + (data.wheelchairPlaces && want.pick === 'best' ? (want.accessible ?? 0) : want.count)
  }, 0)
}

/** These reservations' places at one event, each with the customer's name and the reservation's deadline. */
export const placesAt = (eventId: string, overdue: Awaited<ReturnType<Overdue['list']>>): OverduePlace[] =>
  overdue.flatMap(({ lines, customerName: name, reservedUntil: until }) =>
    lines
      .filter(line => line.eventId === eventId)
      .map(({ areaId, slot }) => ({ areaId, slot, until, ...(name && { name }) })),
  )
