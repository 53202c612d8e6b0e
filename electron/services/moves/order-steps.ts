import { newId } from '#shared/base/ids'
import { type Reseating, saySame, withSeatsMoved } from '#shared/moves/moved-tickets'
import { type Slot, slotKey, slotOf } from '#shared/moves/seating'
import { keptLines } from '#shared/orders/order-rules'
import type { Compare, Op } from '../../cluster/etcd/model'
import { put, unchanged } from '../../cluster/etcd/txn'
import { claimsOf } from '../../data/keyspace'
import { instantOf } from '../../platform/clock'
import type { Actor, AuditLogEntry } from '../../terminal/audit-log'
import type { Uses } from '../../terminal/uses'
import { type OrderRecord, readyForStep, requireEditable, writeOrder } from '../orders'
import type { Arrangement } from './reading'
import { wordsAt } from './survey'

/** The transaction part that moves one order's tickets. It requires the order to be unchanged, so it never undoes a refund. */
export interface OrderMove {
  compare: Compare
  entry: AuditLogEntry
  /** @param record the audit record number to assign to `entry` */
  ops(record: number): Op[]
  weight: Weight
  /** Whether a later step, such as a payment, can still write the order with all its claims. */
  staysWritable: boolean
}

/** How much of a transaction's capacity a set of writes uses. */
export interface Weight {
  ops: number
  bytes: number
}

/** etcd's overhead per write, including the namespace, and the size of an audit record. */
const bytesBeside = { op: 50, record: 700 }

export function weightOf(ops: readonly Op[]): Weight {
  const bytesOf = (op: Op) =>
    ('key' in op ? op.key.length : 0) + (op.op === 'put' ? Buffer.byteLength(op.value) : 0)
  return { ops: ops.length, bytes: ops.reduce((sum, op) => sum + bytesOf(op) + bytesBeside.op, 0) }
}

/** etcd allows 1.5 MiB and 128 comparisons. The more comparisons a transaction has, the fewer writes it can nest. */
const atMost = { bytes: 1_300_000, orderWithClaims: 1_500_000, opsBesideOrders: 2_400, opsAlone: 4_050 }

export interface MoveLimits {
  /** How many orders to move per transaction (default 80). The chaos test lowers this to force multi-transaction moves. */
  ordersAtOnce?: number | undefined
}

/** Whether these moves and the other writes in `beside` fit in one transaction. */
export function fitTogether(
  { ordersAtOnce = 80 }: MoveLimits,
  moves: readonly OrderMove[],
  beside: Weight = { ops: 0, bytes: 0 },
): boolean {
  const sum = (of: keyof Weight) => moves.reduce((total, { weight }) => total + weight[of], beside[of])
  const ops = moves.length > 1 ? atMost.opsBesideOrders : atMost.opsAlone
  return moves.length <= ordersAtOnce && sum('ops') <= ops && sum('bytes') <= atMost.bytes
}

/**
 * Plans the step for each order whose tickets get new seats or show outdated details.
 * @param newSeats the new seat of each displaced customer, keyed by the old seat's `slotKey`
 * @throws Refusal `UPDATE_NEEDED`
 */
export function orderMoves(
  { terminalId, clock, replica }: Uses<'terminalId' | 'clock' | 'replica'>,
  by: Actor,
  move: { eventId: string; to: Arrangement; newSeats: ReadonlyMap<string, Slot> },
  orders: readonly OrderRecord[],
): OrderMove[] {
  const { eventId, to, newSeats } = move
  return orders.flatMap(({ kv, order: stored }) => {
    const order = readyForStep(replica.state, stored)
    const changes = keptLines(order).flatMap((line): Reseating[] => {
      if (line.eventId !== eventId) return []
      const newSeat = newSeats.get(slotKey(line))
      const words = wordsAt(to, newSeat ?? line)
      if (!words || (!newSeat && saySame(line, words))) return []
      return [{ from: line, to: { ...slotOf(newSeat ?? line), ...words } }]
    })
    if (changes.length === 0) return []
    requireEditable({ kv })
    const operationId = newId()
    const action = 'seats-moved'
    const step = { operationId, action, at: instantOf(clock), by: by.username, terminalId }
    const moved = withSeatsMoved(order, operationId, changes)
    const write = (record: number) => {
      const steps = [...(order.steps ?? []), { ...step, record }]
      const operations = [...order.operations, operationId]
      return writeOrder(order, { ...moved, operations, steps })
    }
    const detail = { number: order.number, operationId, eventId, tickets: changes.length }
    const writes = write(1)
    const written = weightOf(writes)
    const whole = weightOf([
      ...writes.slice(0, 1),
      ...[...claimsOf(moved)].map(([key, text]) => put(key, text)),
    ])
    return {
      compare: unchanged(kv.key, kv.modRevision),
      entry: { actor: by.username, subject: kv.key, action, detail },
      ops: write,
      weight: { ops: written.ops + 1, bytes: written.bytes + bytesBeside.record },
      staysWritable: whole.bytes <= atMost.orderWithClaims,
    }
  })
}
