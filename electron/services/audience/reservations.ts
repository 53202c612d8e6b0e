import { windowSeller } from '#shared/audience/seller'
import type { Order } from '#shared/orders/order'
import { untilAnswered } from '../../cluster/etcd/until-answered'
import { isFarAhead } from '../../terminal/trusted-date'
import { orderIn, orderKey, readOrder } from '../orders'
import type { Unattended } from '../selling'
import type { KioskDependencies } from './parts'
import { sellerOf } from './seller'

interface KioskReservation {
  order: Order
  /** The identifiers under which the customer is counted towards limits. */
  names: readonly string[]
  stop(): void
}

/** The current reservations made through this kiosk. */
export interface Reservations {
  note(order: Order, names: readonly string[]): void
  /**
   * For a reservation whose outcome is unknown, checks as soon as the cluster is reachable, and records the reservation
   * if it was made.
   */
  findOut(orderId: string, names: readonly string[]): void
  placesOf(names: readonly string[]): number
  placesAt(eventId: string): number
}

/** How many orders are read concurrently. */
const readAtOnce = 32

/**
 * Finds the kiosk's reservations and releases each when it expires. Counter reservations stay until their places are
 * needed, but kiosk reservations would pile up and make the venue look full.
 */
export async function keepReservations(
  parts: KioskDependencies,
  terminal: Unattended,
): Promise<Reservations> {
  const { connection, replica, clock, log, signal } = parts
  const kept = new Map<string, KioskReservation>()

  function forget(key: string) {
    kept.get(key)?.stop()
    kept.delete(key)
  }

  /** Stops tracking an order if it has ended or staff have taken it over. Releases the order if it has expired. */
  async function look(key: string, isDue: boolean) {
    const { orderId, reservedUntil } = kept.get(key)?.order ?? {}
    if (!orderId || !reservedUntil) return
    const order = await readOrder(connection, orderId)
    if (order.status === 'paying') return
    if (order.status !== 'reserved' || order.reservedUntil !== reservedUntil) return forget(key)
    if (!isDue && leftMs(order) > 0) return
    if (isFarAhead(parts)) return
    await terminal.selling.overdue.release(sellerOf(parts), { ...order, reservedUntil })
    forget(key)
  }

  function warn(err: unknown) {
    if (!signal.aborted)
      log.warn(
        { 'event.action': 'expiry-not-done', err },
        'a customer’s reservation will remain until its seats are needed',
      )
  }

  const lookLater = (key: string, isDue: boolean) =>
    void untilAnswered(() => look(key, isDue), { signal }).catch((err: unknown) => {
      if (isDue) forget(key)
      warn(err)
    })
  const leftMs = ({ reservedUntil = '' }: Order) => Date.parse(reservedUntil) - clock.now()

  function note(order: Order, names: readonly string[]) {
    const key = orderKey(order.orderId)
    forget(key)
    kept.set(key, { order, names, stop: clock.after(Math.max(0, leftMs(order)), () => lookLater(key, true)) })
  }

  const keys = [...replica.state.reservations.keys()]
  while (keys.length > 0)
    for (const kv of await Promise.all(keys.splice(0, readAtOnce).map(key => connection.get(key)))) {
      const order = orderIn(kv)
      const isOwn =
        order?.status === 'reserved' &&
        order.terminalId === terminal.terminalId &&
        order.seller === windowSeller
      const isExtended = order?.steps?.some(({ action }) => action === 'reservation-extended')
      if (isOwn && !isExtended) note(order, order.buyer ? [order.buyer] : [])
    }
  const stopWatching = replica.onChange(({ orders }) => {
    for (const key of orders) if (kept.has(key)) lookLater(key, false)
  })
  terminal.selling.onDone(({ order: { orderId, status } }) => {
    if (status === 'sold' || status === 'released') forget(orderKey(orderId))
  })
  signal.addEventListener('abort', () => {
    stopWatching()
    for (const key of [...kept.keys()]) forget(key)
  })

  const linesOf = (fits: (one: KioskReservation) => boolean) =>
    [...kept.values()].filter(fits).flatMap(({ order }) => order.lines)
  return {
    note,
    findOut: (orderId, names) =>
      void untilAnswered(() => terminal.selling.settle(orderId), { signal }).then(
        made => made && note(made.order, names),
        warn,
      ),
    placesOf: names => linesOf(one => one.names.some(name => names.includes(name))).length,
    placesAt: eventId => linesOf(() => true).filter(line => line.eventId === eventId).length,
  }
}
