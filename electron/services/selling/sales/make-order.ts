import { Refusal } from '#shared/contract/refusals'
import type { Order } from '#shared/orders/order'
import type { SaleSummary } from '#shared/selling/sale-summary'
import type { KeyValue } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import { instantOf } from '../../../platform/clock'
import type { SequencesSnapshot } from '../../../terminal/audit-log'
import { unknownAfter } from '../../../terminal/refusing'
import type { Uses } from '../../../terminal/uses'
import type { Journal } from '../journal'
import type { NotSold } from '../journal/journal-memory'
import { readBack } from '../places/conflicts'
import { sendUntilAnswered, unlessFull } from '../send'
import { type SaleTxn, tombstoneTxn } from './order-transactions'

/** One way of creating an order: how to build its transaction from the latest sequences, and how to interpret a failure. */
export interface OrderPlan {
  /** The tickets and money involved. The cashier sees this if the sale is interrupted. */
  deal: SaleSummary
  plan(latest: SequencesSnapshot): SaleTxn | Promise<SaleTxn>
  /**
   * Examines the values that the failed transaction read back, other than the order and the sequences. Returns undefined
   * if the sale should be planned again. `copiesAreDead` is set when the failure proves that no earlier copy can still be
   * applied.
   * @param outcomeUnknown whether an earlier copy went unanswered
   */
  refused(
    read: (KeyValue | undefined)[],
    outcomeUnknown: boolean,
  ): Promise<{ refusal: Refusal; copiesAreDead: boolean } | undefined>
}

export interface OrderMaker {
  /**
   * Idempotent by order id: a retry during or after the sale does not repeat it.
   * @throws Refusal `ORDER_EXISTS` if the order exists and `isSame` returns false for it
   */
  once(orderId: string, make: () => Promise<Order>, isSame: (order: Order) => boolean): Promise<Order>
  /** Creates the order. `plan` is called for each attempt; if it throws, the sale fails. */
  make(orderId: string, plan: () => OrderPlan): Promise<Order>
  /** The order, or undefined once a tombstone guarantees that it can never be created. */
  settle(orderId: string): Promise<Order | undefined>
}

/** How long an unanswered sale is resent before its outcome is reported to the page as unknown. */
const resendForMs = 8_000
/** Maximum attempts to plan a sale when it loses a race or the terminal's sequences change. */
const planTries = 12

interface OrderMakerOptions extends Uses<'connection' | 'terminalId' | 'clock' | 'auditLog' | 'log'> {
  journal: Journal
  /** Called before an order is made. @throws ClusterFailure while recovery is unfinished */
  requireSettled(): void
}

/**
 * Creates each order at most once, and never loses one. An order's id is written to the journal before its first request
 * is sent.
 *
 * An unanswered request may be applied at any time. "Not made" is therefore reported only when no request is in flight, a
 * compared key has changed, or a tombstone has been written.
 */
export function createOrderMaker(options: OrderMakerOptions): OrderMaker {
  const { connection, terminalId, clock, auditLog, journal, requireSettled, log } = options
  const running = new Map<string, Promise<Order>>()
  /** Orders with an unanswered message. */
  const outcomeUnknown = new Set<string>()

  const send = (orderId: string, txn: SaleTxn['txn']) =>
    sendUntilAnswered(connection, clock, txn, resendForMs, failure => {
      outcomeUnknown.add(orderId)
      log.warn(
        { 'event.action': 'sale-unanswered', 'order.id': orderId, err: failure },
        'the response to a sale was lost; checking the outcome',
      )
    })

  /** Makes one attempt. @returns the order, or undefined if the sale must be planned again */
  const attempt = async (
    orderId: string,
    { plan, refused }: OrderPlan,
    outcomeWasUnknown: boolean,
  ): Promise<Order | undefined> => {
    const latest = await auditLog.latest()
    const planned = await plan(latest)
    // The transaction may advance the sequences, so invalidate the cached copy until a response confirms them.
    auditLog.forget()
    const isOutcomeUnknown = outcomeWasUnknown || outcomeUnknown.has(orderId)
    const result = await unlessFull(send(orderId, planned.txn), isOutcomeUnknown)
    if (!result) {
      const order = await begun(options, orderId)
      outcomeUnknown.delete(orderId)
      if (order) return order
      throw new Refusal('STORAGE_FULL', {})
    }
    const made = planned.made(result)
    if (made) {
      auditLog.written(made.sequences, result.revision)
      return made.order
    }
    const [orderKv, sequencesKv, ...read] = readBack(result.results)
    if (orderKv) {
      const order = keyspace.order.read(orderKv)
      if (order.status !== 'abandoned') return order
      outcomeUnknown.delete(orderId)
      throw new Refusal('ORDER_ABANDONED', { orderId })
    }
    if ((sequencesKv?.modRevision ?? 0) !== latest.modRevision) {
      // Every copy of this plan compares against the old sequences, so none can be applied now.
      outcomeUnknown.delete(orderId)
      return undefined
    }
    const end = await refused(read, outcomeUnknown.has(orderId))
    if (!end) return undefined
    if (outcomeWasUnknown) outcomeUnknown.add(orderId)
    else if (end.copiesAreDead) outcomeUnknown.delete(orderId)
    throw end.refusal
  }

  /** Writes the tombstone, or finds the order. */
  const bury = async (orderId: string): Promise<Order | undefined> => {
    // Writing a tombstone is idempotent: a second copy finds the first.
    const txn = tombstoneTxn(orderId, terminalId, instantOf(clock))
    const result = await sendUntilAnswered(connection, clock, txn, resendForMs)
    const [kv] = result.succeeded ? [] : readBack(result.results)
    const found = kv && keyspace.order.read(kv)
    outcomeUnknown.delete(orderId)
    if (found && found.status !== 'abandoned') {
      await noteEnd(options, orderId, found)
      return found
    }
    await noteEnd(options, orderId, 'tombstone')
    return undefined
  }

  /** `make` may refuse without sending anything while an earlier attempt is still in flight. If so, write a tombstone. */
  const orCertainly = async (orderId: string, make: () => Promise<Order>): Promise<Order> => {
    try {
      return await make()
    } catch (error) {
      if (!(error instanceof Refusal) || !journal.open.has(orderId)) throw error
      return (await bury(orderId)) ?? notMade(orderId, error)
    }
  }

  const notMade = (orderId: string, cause: unknown): never => {
    throw new Refusal('ORDER_ABANDONED', { orderId }, { cause })
  }

  return {
    once(orderId, make, isSame) {
      const already = running.get(orderId)
      if (already) return already
      const sale = auditLog
        .inTurn(async () => {
          const known = await begun(options, orderId)
          if (known && !isSame(known)) throw new Refusal('ORDER_EXISTS', { orderId, number: known.number })
          if (known) return known
          requireSettled()
          return orCertainly(orderId, make)
        })
        // If all the sale's requests were answered, the journal has closed the sale by now.
        .catch((error: unknown) => Promise.reject(journal.open.has(orderId) ? unknownAfter(error) : error))
        .finally(() => running.delete(orderId))
      running.set(orderId, sale)
      return sale
    },

    async make(orderId, plan) {
      // An earlier attempt may have used different compares from this attempt.
      const outcomeWasUnknown = outcomeUnknown.has(orderId) || journal.open.has(orderId)
      try {
        for (let tries = 0; tries < planTries; tries++) {
          const next = plan()
          if (tries === 0) await begin(options, orderId, next.deal)
          const order = await attempt(orderId, next, outcomeWasUnknown)
          if (!order) continue
          outcomeUnknown.delete(orderId)
          await noteEnd(options, orderId, order)
          return order
        }
        throw new Refusal('SEAT_TAKEN', { taken: [] })
      } catch (error) {
        if (!outcomeUnknown.has(orderId)) {
          if (journal.open.has(orderId)) await noteEnd(options, orderId, 'refused')
          throw error
        }
        if (!(error instanceof Refusal)) throw error
        // This attempt was refused, but an earlier copy may still arrive. Only a tombstone makes the refusal final.
        return (await bury(orderId)) ?? notMade(orderId, error)
      }
    },

    settle: orderId =>
      auditLog.inTurn(async () => {
        const known = journal.open.has(orderId) ? undefined : journal.sold.get(orderId)
        return known ?? bury(orderId)
      }),
  }
}

async function begun(
  { journal, connection }: OrderMakerOptions,
  orderId: string,
): Promise<Order | undefined> {
  const known = journal.sold.get(orderId)
  if (known || !journal.open.has(orderId)) return known
  const kv = await connection.get(keyspace.order.key(orderId))
  const order = kv && keyspace.order.read(kv)
  return order && order.status !== 'abandoned' ? order : undefined
}

/** A failed journal write does not change the outcome, because any id left open is settled at the next startup. */
async function noteEnd(options: OrderMakerOptions, orderId: string, how: Order | NotSold) {
  const { journal, auditLog, log } = options
  try {
    await journal.ended(orderId, how, auditLog.mark)
  } catch (error) {
    log.error(
      { 'event.action': 'journal-failed', 'order.id': orderId, err: error },
      'could not close a journal entry; it will be closed at the next start',
    )
  }
}

async function begin(options: OrderMakerOptions, orderId: string, saleSummary: SaleSummary) {
  const { journal, clock, log } = options
  try {
    await journal.begin({ orderId, at: instantOf(clock), deal: saleSummary })
  } catch (error) {
    log.error(
      { 'event.action': 'journal-failed', 'order.id': orderId, err: error },
      'could not write to the journal; nothing was sold',
    )
    throw new Refusal('DISK_FAILED', {}, { cause: error })
  }
}
