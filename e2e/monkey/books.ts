import type { Order } from '#shared/orders/order'
import type { Connection } from '../../electron/cluster/etcd/model'
import { auditPart } from '../../electron/data/keyspace/audit-chain'
import { keyspace, prefixEnd } from '../../electron/data/keyspace/index'
import { eveningShiftMs } from '../drivers/clock'

/** The cluster's data about one till at one moment. */
export interface MonkeyRecords {
  /** The tickets held for the customer at the till. */
  held: { tickets: number; totalMinor: number }
  /** The orders created at any till since the walk began. */
  orders: readonly Order[]
  /** The net cash taken by this till's drawer. */
  cashMinor: number
  /** This till's audit records since the walk began: each step on an order, and who approved it. */
  steps: readonly { action: string; about: string; approvedBy: unknown }[]
  /** The number of places at the event on screen, and how many of them are claimed. */
  places: { all: number; claimed: number } | undefined
}

/** Reads the `MonkeyRecords` directly from the cluster. `eventId` is the event on screen. */
export type ReadBooks = (eventId: string | undefined) => Promise<MonkeyRecords>

/** Creates a reader for a till's `MonkeyRecords`. The reader ignores everything written before this call. */
export async function openBooks(cluster: Connection, terminalId: string): Promise<ReadBooks> {
  const since = idAt(Date.now() + eveningShiftMs)
  const sequences = await cluster.get(keyspace.ledger.key(terminalId))
  const firstRecord = auditPart((sequences ? keyspace.ledger.read(sequences).lastAudit : 0) + 1)
  const baskets = keyspace.basket.prefix(terminalId)
  const orders = keyspace.order.prefix()
  const records = keyspace.audit.prefix(terminalId)
  return async eventId => {
    const [held, made, noted, places] = await Promise.all([
      cluster.range(baskets, prefixEnd(baskets)),
      cluster.range(`${orders}${since}`, prefixEnd(orders)),
      cluster.range(keyspace.audit.key(terminalId, firstRecord), prefixEnd(records)),
      eventId === undefined ? undefined : placesOf(cluster, eventId),
    ])
    const lines = held.kvs
      .map(kv => keyspace.basket.read(kv))
      // Baskets from closed windows are still held, but do not belong to this walk.
      .filter(({ aside, basketId }) => !aside && basketId >= since)
      .flatMap(basket => basket.lines)
    const known = made.kvs
      .map(kv => keyspace.order.read(kv))
      .filter((order): order is Order => order.status !== 'abandoned')
    return {
      held: { tickets: lines.length, totalMinor: lines.reduce((sum, line) => sum + line.priceMinor, 0) },
      orders: known,
      cashMinor: known
        .filter(order => (order.settledBy ?? order.terminalId) === terminalId)
        .reduce((sum, order) => sum + cashOf(order), 0),
      steps: noted.kvs
        .map(kv => keyspace.audit.read(kv))
        .map(({ action, subject, detail }) => ({ action, about: subject, approvedBy: detail.approvedBy })),
      places,
    }
  }
}

/** The lowest possible id for this instant. Ids start with a timestamp, so later ids sort after it. */
function idAt(ms: number): string {
  const hex = ms.toString(16).padStart(12, '0')
  return `${hex.slice(0, 8)}-${hex.slice(8)}-7000-8000-000000000000`
}

async function placesOf(cluster: Connection, eventId: string): Promise<MonkeyRecords['places']> {
  const [areas, claims] = [keyspace.area.prefix(eventId), keyspace.claim.prefix(eventId)]
  const [rooms, claimed] = await Promise.all([
    cluster.range(areas, prefixEnd(areas)),
    cluster.range(claims, prefixEnd(claims), { countOnly: true }),
  ])
  const all = rooms.kvs.reduce((sum, kv) => sum + keyspace.area.read(kv).capacity, 0)
  return { all, claimed: claimed.count }
}

/** The cash taken for an order, less cash refunds. */
function cashOf({ payments, refunds }: Order): number {
  const inDrawer = payments
    .filter(({ method, status }) => method === 'cash' && status !== 'pending' && status !== 'declined')
    .reduce((sum, payment) => sum + payment.amountMinor, 0)
  const handedOut = refunds
    .filter(({ method, status }) => method === 'cash' && status !== 'due')
    .reduce((sum, refund) => sum + refund.amountMinor, 0)
  return inDrawer - handedOut
}
