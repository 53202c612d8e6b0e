import { groupsOf } from '#shared/base/groups'
import type { Compare } from '../../cluster/etcd/model'
import { readEach } from '../../cluster/etcd/read-keys'
import { unchanged } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { Touched } from '../../data/replica'
import type { Uses } from '../../terminal/uses'
import { orderIn, orderKey } from '../orders'
import { hourMs, isDue, type TimedCause } from './cause'
import { causesAtOnce, type Deliver, forAll } from './deliver'
import { orderCauses } from './order-causes'

/** A buyer's other reminders of the same kind go into the same email if they are due within this time. */
const gatheredMs = 12 * hourMs

interface Reminder extends TimedCause {
  buyer: string
  isUnchanged: Compare
  isTold?: boolean
}

/** Reminds buyers of their reservations and pending payments. Reads each open order once, and again whenever it changes. */
export function followOpenOrders({ connection, replica }: Uses<'connection' | 'replica'>, deliver: Deliver) {
  /** Keyed by order key. */
  const open = new Map<string, Reminder[]>()
  const changed = new Set<string>()
  let waitForCards: string[] | undefined

  /** Each till's `ledger:` key lists the orders waiting for its card terminal. */
  const readAllSequences = async () => {
    const keys: string[] = []
    for await (const { kvs } of connection.pages(keyspace.ledger.prefix()))
      for (const { value } of kvs) {
        const decoded = keyspace.ledger.decode(value)
        if (decoded.ok) keys.push(...(decoded.value.asked ?? []).map(orderKey))
      }
    return keys
  }

  const catchUp = async () => {
    if (changed.size > 0) waitForCards = undefined
    for (const key of changed) open.delete(key)
    changed.clear()
    waitForCards ??= await readAllSequences()
    const unread = [...replica.state.reservations.keys(), ...waitForCards].filter(key => !open.has(key))
    for await (const [key, kv] of readEach(connection, unread)) {
      const order = orderIn(kv)
      const buyer = order?.buyer
      const isUnchanged = unchanged(key, kv?.modRevision ?? 0)
      open.set(key, order && buyer ? orderCauses(order).map(cause => ({ ...cause, buyer, isUnchanged })) : [])
    }
  }

  const remind = async (username: string, reminders: Reminder[]) => {
    const causes = reminders.slice(0, causesAtOnce)
    const isTold = await deliver({ username, causes, compare: causes.map(cause => cause.isUnchanged) })
    for (const reminder of causes) reminder.isTold = isTold
    return isTold
  }

  return {
    note({ orders }: Touched): void {
      for (const key of orders) changed.add(key)
    },
    async look(nowMs: number): Promise<void> {
      await catchUp()
      const untold = [...open.values()]
        .flat()
        .filter(own => !own.isTold && own.lapsesMs > nowMs && own.dueMs <= nowMs + gatheredMs)
      const byBuyer = groupsOf(untold, own => own.buyer)
      await forAll(byBuyer, async ([buyer, near]) => {
        const due = near.filter(order => isDue(replica.state, order, nowMs))
        const goesAlong = ({ news: { is } }: Reminder) =>
          is !== 'card-pending' && due.some(({ news }) => news.is === is)
        return due.length === 0 || remind(buyer, [...new Set([...due, ...near.filter(goesAlong)])])
      })
    },
  }
}
