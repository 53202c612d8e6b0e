import { hash } from 'node:crypto'
import { bulkhead } from 'cockatiel'
import { keyNameOf } from '#shared/api/api-keys'
import { isAction } from '#shared/contract/actions'
import type { Order } from '#shared/orders/order'
import { methodsOf, statusesOf } from '#shared/orders/order-filter'
import { madeAt } from '#shared/orders/order-rules'
import { readEach } from '../../cluster/etcd/read-keys'
import { keyspace, prefixEnd } from '../../data/keyspace'
import { restoreEpochIn } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { allOrders, type OrderRecord, orderIn } from './read'

/** The order fields that the lists filter and sort by. */
export interface OrderIndexEntry extends Pick<Order, 'orderId' | 'number' | 'buyer' | 'startedAt'> {
  modRevision: number
  shops: string[]
  /** Includes events whose tickets were cancelled or exchanged. */
  eventIds: string[]
  madeAtMs: number
  statuses: string[]
  methods: string[]
}

interface Indexed {
  /** Revisions can be compared only within one restore epoch. A restore begins a new one. */
  era: string
  /** The entries include every change up to this revision, and possibly later ones. */
  revision: number
  /** No till can have seen a revision later than this. */
  clusterRevision: number
  entries: OrderIndexEntry[]
}

/** Small pages keep each pause for parsing short, so that the till can sell while the index is built. */
const pageSize = 500

/** The names of the API keys that own this order: the key that created it and the key that paid for it. */
export const shopsOf = ({ seller, steps = [] }: Order): string[] =>
  [seller, ...steps.filter(({ action }) => isAction(action, 'sale')).map(({ by }) => by)].flatMap(
    actor => keyNameOf(actor) ?? [],
  )

function entryOf({ order, kv: { modRevision } }: OrderRecord): OrderIndexEntry {
  const { orderId, number, buyer, startedAt, lines, cancelled = [], exchanges = [] } = order
  const ever = [...lines, ...cancelled, ...exchanges.flatMap(({ from }) => from)]
  const eventIds = [...new Set(ever.map(({ eventId }) => eventId))]
  return {
    orderId,
    number,
    buyer,
    startedAt,
    modRevision,
    shops: shopsOf(order),
    eventIds,
    madeAtMs: Date.parse(madeAt(order)),
    statuses: statusesOf(order),
    methods: methodsOf(order),
  }
}

/**
 * Keeps a small entry for each order, because the cluster cannot look up an order by status, day, payment method or
 * shop, nor by event once it has no places left. The first call reads all orders; later calls read only those reported by
 * the watch. Nothing is read from etcd's history, so compaction has no effect.
 */
export function createOrderIndex({ connection, replica }: Uses<'connection' | 'replica'>) {
  let known: { era: string; entries: Map<string, OrderIndexEntry>; changed: Set<string> } | undefined
  const oneAtATime = bulkhead(1, Number.MAX_SAFE_INTEGER)
  const close = replica.onChange(({ anew, orders }) => {
    if (anew) known = undefined
    for (const key of orders) known?.changed.add(key)
  })

  /** Every sale and step updates a `ledger:` key, so the replica must reach the revision of the newest such key. */
  async function catchUp(): Promise<number> {
    const prefix = keyspace.ledger.prefix()
    const { kvs, revision } = await connection.range(prefix, prefixEnd(prefix), { keysOnly: true })
    await replica.reached(Math.max(0, ...kvs.map(kv => kv.modRevision)))
    return revision
  }

  async function update(clusterRevision: number): Promise<Indexed> {
    const { revision } = replica.state
    const restoreEpoch = hash('sha256', `${replica.epoch} ${restoreEpochIn(replica.state)?.eraId}`).slice(
      0,
      12,
    )
    const before = known?.era === restoreEpoch ? known : undefined
    const entries = before?.entries ?? new Map<string, OrderIndexEntry>()
    known = { era: restoreEpoch, entries, changed: new Set() }
    try {
      if (!before)
        for await (const record of allOrders(connection, { pageSize }))
          entries.set(record.kv.key, entryOf(record))
      for await (const [key, kv] of readEach(connection, before?.changed ?? [])) {
        const order = orderIn(kv)
        if (kv && order) entries.set(key, entryOf({ kv, order }))
        else entries.delete(key)
      }
    } catch (error) {
      known = undefined
      throw error
    }
    return { era: restoreEpoch, revision, clusterRevision, entries: [...entries.values()] }
  }

  return {
    /** Includes everything that any till did before the call. @throws ClusterFailure */
    read: () => catchUp().then(revision => oneAtATime.execute(() => update(revision))),
    close,
  }
}
export type OrderIndex = ReturnType<typeof createOrderIndex>
