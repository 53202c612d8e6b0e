import type { Order } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { keyspace } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'

/** Orders awaiting a final result from this terminal's card device. */
export interface OpenPayments {
  list(): Order[]
  /** Updates the list after this terminal carried out a step on the order. */
  note(order: Order): void
  /** Finds the payments that an earlier run left open. The sequences list the orders, which are then read from the cluster. */
  find(): Promise<void>
  close(): void
}

/** How many orders are read at the same time. */
const readAtOnce = 32

interface OpenPaymentsOptions extends Uses<'connection' | 'replica' | 'auditLog' | 'terminalId'> {
  onChange: () => void
}

/** @param onChange called when the list changes */
export function createOpenPayments(options: OpenPaymentsOptions): OpenPayments {
  const { connection, replica, auditLog, terminalId, onChange } = options
  const open = new Map<string, Order>()

  const keep = (order: Order): boolean => {
    if (openCard(order)?.askedAt !== terminalId) return open.delete(order.orderId)
    open.set(order.orderId, order)
    return true
  }

  const read = async (orderId: string) => {
    const kv = await connection.get(keyspace.order.key(orderId))
    const decoded = kv && keyspace.order.decode(kv.value)
    return decoded?.ok && decoded.value.status !== 'abandoned' ? decoded.value : undefined
  }

  const lookAgain = async (orderId: string) => {
    const order = await read(orderId)
    if (order && open.has(orderId) && keep(order)) onChange()
  }

  // A supervisor elsewhere may have settled the payment, or another till may have exchanged the order.
  const stopWatching = replica.onChange(({ anew, orders }) => {
    for (const orderId of open.keys())
      if (anew || orders.has(keyspace.order.key(orderId)))
        // If the read fails, the cashier is still prompted, and the outcome depends on the order's state at that time.
        lookAgain(orderId).catch(() => {})
  })

  return {
    list: () => [...open.values()].sort((one, other) => one.startedAt.localeCompare(other.startedAt)),
    note(order) {
      if (keep(order)) onChange()
    },
    async find() {
      const { asked = [] } = (await auditLog.latest()).sequences
      for (let from = 0; from < asked.length; from += readAtOnce)
        for (const order of await Promise.all(asked.slice(from, from + readAtOnce).map(read)))
          if (order) keep(order)
    },
    close: stopWatching,
  }
}
