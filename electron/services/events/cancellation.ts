import { cancellingStep } from '#shared/cancelling/called-off'
import { isRefusal } from '#shared/contract/refusals'
import type { Event } from '#shared/events/event'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import type { KeyValue, Op } from '../../cluster/etcd/model'
import { packed, put, remove, unchanged } from '../../cluster/etcd/txn'
import { keyspace, slotPart } from '../../data/keyspace'
import { editTries } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'
import { orderIdsToRefund } from '../orders'

/** Refunds one order of a cancelled event. A retry with the same `operationId` is idempotent, at any terminal. */
export type RefundEvent = (
  by: { username: string; name: string },
  step: { orderId: string; operationId: string; eventId: string },
) => Promise<unknown>

/**
 * Completes the cancellations that belong to this terminal or to a terminal that is gone. Releases baskets, refunds each
 * order, and marks the cancellation as done.
 */
export interface Cancellations extends BackgroundJob {
  /** Releases every basket that has a place at this event, including the basket's other places. */
  freeBaskets(eventId: string): Promise<void>
}

interface CancellationsOptions extends TerminalParts {
  refundEvent: RefundEvent
}

export function createCancellations(options: CancellationsOptions): Cancellations {
  const { connection, replica, terminalId, refundEvent, log } = options

  /** Repeats until a scan finds no basket with places at the event, because a basket that moves during a scan gets a new key. */
  const freeBaskets = async (eventId: string) => {
    for (let isLeft = true; isLeft; ) {
      isLeft = false
      for await (const { kvs } of connection.pages(keyspace.basket.prefix()))
        for (const kv of kvs) if (await freeBasket(options, eventId, kv)) isLeft = true
    }
  }

  const goOn = async (
    { eventId, cancellation }: Event & { cancellation: { operationId: string; by: string } },
    signal: AbortSignal,
  ) => {
    await freeBaskets(eventId)
    const by = { username: cancellation.by, name: cancellation.by }
    let refunded = 0
    // No new orders can appear, because the event's ticket types are closed.
    for (const orderId of await orderIdsToRefund(connection, eventId)) {
      if (signal.aborted) return
      try {
        await refundEvent(by, { orderId, eventId, operationId: cancellingStep(cancellation, orderId) })
        refunded++
      } catch (error) {
        // The order is being paid for, or this till cannot read it. The cancellation stays open, and the next run retries
        // the order.
        if (!isRefusal(error)) throw error
        log.info(
          { 'event.action': 'event-refund-waits', 'order.id': orderId, err: error },
          'could not refund an order of a cancelled event yet; will try again',
        )
      }
    }
    if (refunded > 0)
      log.info(
        { 'event.action': 'event-refunded', 'order.event_id': eventId, 'order.count': refunded },
        'refunded orders of a cancelled event',
      )
    if ((await orderIdsToRefund(connection, eventId)).size === 0)
      await finish(options, eventId, cancellation.operationId)
  }

  const isOurs = (one: { terminalId: string }) =>
    one.terminalId === terminalId || !replica.state.presences.has(one.terminalId)

  async function work(signal: AbortSignal) {
    for (const { event } of replica.state.inventories.values()) {
      const { cancellation } = event?.value ?? {}
      if (event && cancellation && !cancellation.done && isOurs(cancellation))
        await goOn({ ...event.value, cancellation }, signal).catch((error: unknown) => {
          // One event that cannot be finished must not hold up the others.
          if (!isRefusal(error)) throw error
          log.info(
            { 'event.action': 'event-refund-stopped', err: error },
            'stopped refunding a cancelled event; will continue',
          )
        })
    }
  }

  const everyMs = { least: 2_000, most: 5_000 }
  return {
    ...backgroundJob(options, { name: 'cancellation', does: 'refund a cancelled event', everyMs, work }),
    freeBaskets,
  }
}

async function finish(options: CancellationsOptions, eventId: string, operationId: string) {
  const { connection, auditLog, terminalId } = options
  const key = keyspace.event.key(eventId)
  const kv = await connection.get(key)
  const event = kv && keyspace.event.edit(kv)
  if (!kv || !event?.cancellation || event.cancellation.operationId !== operationId) return
  if (event.cancellation.done) return
  await auditLog.administer({
    compare: [unchanged(key, kv.modRevision)],
    success: [
      put(key, keyspace.event.encode({ ...event, cancellation: { ...event.cancellation, done: true } })),
    ],
    entry: { actor: terminalId, action: 'event-all-refunded', subject: key, detail: { operationId } },
  })
}

/** @returns whether the basket had places at the event. */
async function freeBasket(
  { connection }: CancellationsOptions,
  eventId: string,
  found: KeyValue,
): Promise<boolean> {
  let kv: KeyValue | undefined = found
  for (let tries = 0; kv && tries < editTries; tries++) {
    const decoded = keyspace.basket.decode(kv.value)
    if (!decoded.ok || !decoded.value.lines.some(line => line.eventId === eventId)) return kv !== found
    const claims: Op[] = decoded.value.lines.map(line =>
      remove(keyspace.claim.key(line.eventId, line.areaId, slotPart(line.slot))),
    )
    const { key, modRevision }: KeyValue = kv
    const { succeeded } = await connection.txn(
      packed({ compare: [unchanged(key, modRevision)], success: [...claims, remove(key)] }),
    )
    kv = succeeded ? undefined : await connection.get(key)
  }
  return true
}
