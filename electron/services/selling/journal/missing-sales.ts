import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { orderStates } from '#shared/orders/order-states'
import { sum } from '#shared/orders/worth'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace, type StoredLostSale } from '../../../data/keyspace'
import { type CompletedOperation, doneIn } from './index'

/** How many orders are read at a time. */
const batch = 50
/** The maximum number of places listed in a lost sale's summary. */
const namedPlaces = 12

/**
 * Looks up every completed sale and step from the journal at `path` in the cluster.
 * @param options.isOurs whether the cluster is known to be this venue's; if not, it must contain one of the orders or one
 * of their events
 * @returns the missing sales and steps; undefined if the cluster has no trace of this journal, and so may belong to
 * another venue
 */
export async function missingSales(options: {
  connection: Connection
  path: string
  terminalId: string
  isOurs(): boolean
  hasEvent(eventId: string): boolean
  signal: AbortSignal
}): Promise<StoredLostSale[] | undefined> {
  const { connection, path, terminalId, hasEvent, signal } = options
  let knowsUs = false
  /** The missing orders. Each is in its latest state from the journal, so that returned tickets do not claim a place. */
  const orders = new Map<string, Order>()
  /** Steps that are missing from existing orders. Only an order's last step carries its state. */
  const steps = new Map<string, StoredLostSale[]>()
  const look = async (all: readonly CompletedOperation[]) => {
    const kvs = await Promise.all(all.map(({ order }) => connection.get(keyspace.order.key(order.orderId))))
    for (const [at, { order, operationId }] of all.entries()) {
      const kv = kvs[at]
      const known = kv && keyspace.order.read(kv)
      if (!known || known.status === 'abandoned') {
        orders.set(order.orderId, order)
        // A backup taken before this terminal's first sale contains none of the terminal's orders.
        knowsUs ||= order.lines.some(({ eventId }) => hasEvent(eventId))
        continue
      }
      knowsUs = true
      if (operationId === undefined || known.operations.includes(operationId)) continue
      const before = (steps.get(order.orderId) ?? []).map(({ order: _then, ...step }) => step)
      steps.set(order.orderId, [...before, lostStep(order, operationId, terminalId)])
    }
  }
  let next: CompletedOperation[] = []
  for await (const done of doneIn(path)) {
    signal.throwIfAborted()
    next.push(done)
    if (next.length < batch) continue
    await look(next)
    next = []
  }
  await look(next)
  const missing = [...[...orders.values()].map(lostOrder), ...[...steps.values()].flat()]
  // Call `isOurs` last: the restore may only just have been recorded.
  return knowsUs || missing.length === 0 || options.isOurs() ? missing : undefined
}

export const lostOrder = (order: Order): StoredLostSale => ({
  lostId: order.orderId,
  terminalId: order.terminalId,
  order,
  at: order.settledAt ?? order.startedAt,
  ...summaryOf(order, keptLines(order)),
})

/** The record of a step that is missing from an existing order. */
export function lostStep(order: Order, operationId: string, terminalId: string): StoredLostSale {
  const step = order.steps?.find(one => one.operationId === operationId)
  const movedIn = (all: Order['payments' | 'refunds']) =>
    sum(all.map(({ at, receipt, amountMinor }) => (receipt && at === step?.at ? amountMinor : 0)))
  return {
    lostId: operationId,
    terminalId,
    order,
    action: step?.action ?? 'changed',
    at: step?.at ?? order.startedAt,
    ...summaryOf(order, order.lines),
    totalMinor: Math.abs(movedIn(order.payments) - movedIn(order.refunds)),
  }
}

export const placesNamed = (lines: readonly TicketLine[]) => ({
  places: lines.slice(0, namedPlaces).map(line => `${line.eventName}, ${line.placeLabel}`),
  starts: lines.slice(0, namedPlaces).map(line => line.eventStart),
  tickets: lines.length,
})

function summaryOf(order: Order, lines: readonly TicketLine[]) {
  const { orderId, number, status, currency, buyer, customerName } = order
  return {
    orderId,
    number,
    status,
    currency,
    totalMinor: atStakeMinor(order),
    ...placesNamed(lines),
    ...(buyer !== undefined && { buyer }),
    ...(customerName !== undefined && { customerName }),
  }
}

/** The amount that the customer owes, or has paid and not yet received back. */
function atStakeMinor({ status, totalMinor, payments, refunds }: Order): number {
  if (orderStates[status].owes) return totalMinor
  const total = (all: readonly { amountMinor: number }[]) => sum(all.map(one => one.amountMinor))
  const taken = payments.filter(one => one.status === 'captured' || one.status === 'refund-due')
  return total(taken) - total(refunds.filter(one => one.status !== 'due'))
}
