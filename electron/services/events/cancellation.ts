import type { Event } from '#shared/events/event'
import { isRefusal } from '#shared/contract/refusals'
import type { KeyValue, Op } from '../../cluster/model'
import { ClusterFailure } from '../../cluster/model'
import { packed, put, remove, unchanged } from '../../cluster/txn'
import { keyspace, slotPart } from '../../keyspace'
import { editTries } from '../../terminal/edit-record'
import type { TerminalParts } from '../../terminal/uses'

/** Refunds one order of a cancelled event. Sent again with its `operationId` it is the same step, at any terminal. */
export type RefundEvent = (
  by: { username: string; name: string },
  step: { orderId: string; operationId: string; eventId: string },
) => Promise<unknown>

/** Completes cancellations: frees baskets, refunds order by order, and marks the cancellation as done. */
export interface Cancellations {
  /** Goes on with every cancellation that is this terminal's, or whose terminal is gone. */
  look(): Promise<void>
  /** Frees every basket that has a place of this event, including its other places. */
  freeBaskets(eventId: string): Promise<void>
  close(): void
}

/** How often a terminal looks for cancellations to go on with; drawn anew each time. */
const lookEveryMs = { least: 2_000, most: 5_000 }

interface CancellationsOptions extends TerminalParts {
  random: () => number
  refundEvent: RefundEvent
}

export function createCancellations(options: CancellationsOptions): Cancellations {
  const { connection, replica, terminalId, clock, random, refundEvent, log } = options
  let running: Promise<void> | undefined
  let closed = false
  let stop = () => {}

  /** Repeats until a scan finds no basket with places of the event: a basket that moves meanwhile gets a new key. */
  const freeBaskets = async (eventId: string) => {
    for (let isLeft = true; isLeft; ) {
      isLeft = false
      for await (const { kvs } of connection.pages(keyspace.basket.prefix()))
        for (const kv of kvs) if (await freeBasket(options, eventId, kv)) isLeft = true
    }
  }

  const goOn = async ({
    eventId,
    cancellation,
  }: Event & { cancellation: { operationId: string; by: string } }) => {
    await freeBaskets(eventId)
    const by = { username: cancellation.by, name: cancellation.by }
    let refunded = 0
    for (const orderId of await ordersOf(options, eventId)) {
      if (closed) return
      try {
        await refundEvent(by, { orderId, eventId, operationId: `${cancellation.operationId}.${orderId}` })
        refunded++
      } catch (error) {
        // The order is being paid, or is unreadable here. The cancellation stays open and retries it at the next look.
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
    if ((await ordersOf(options, eventId)).size === 0)
      await finish(options, eventId, cancellation.operationId)
  }

  const isOurs = (one: { terminalId: string }) =>
    one.terminalId === terminalId || !replica.state.presences.has(one.terminalId)

  const look = async () => {
    for (const { event } of replica.state.houses.values()) {
      const { cancellation } = event?.value ?? {}
      if (!event || !cancellation || cancellation.done || !isOurs(cancellation)) continue
      try {
        await goOn({ ...event.value, cancellation })
      } catch (error) {
        if (!(error instanceof ClusterFailure) && !isRefusal(error)) throw error
        log.info(
          { 'event.action': 'event-refund-stopped', err: error },
          'stopped refunding a cancelled event; will continue',
        )
      }
    }
  }

  const next = () => {
    const { least, most } = lookEveryMs
    stop = clock.after(least + random() * (most - least), () => {
      cancellations
        .look()
        .catch((error: unknown) => {
          log.error(
            { 'event.action': 'cancellation-failed', err: error },
            'could not look for cancelled events; will try again',
          )
        })
        .finally(() => closed || next())
    })
  }

  const cancellations: Cancellations = {
    freeBaskets,
    look() {
      running ??= look().finally(() => {
        running = undefined
      })
      return running
    },
    close() {
      closed = true
      stop()
    },
  }
  next()
  return cancellations
}

async function finish(options: CancellationsOptions, eventId: string, operationId: string) {
  const { connection, book, terminalId } = options
  const key = keyspace.event.key(eventId)
  const kv = await connection.get(key)
  const event = kv && keyspace.event.edit(kv)
  if (!kv || !event?.cancellation || event.cancellation.operationId !== operationId) return
  if (event.cancellation.done) return
  await book.administer({
    compare: [unchanged(key, kv.modRevision)],
    success: [
      put(key, keyspace.event.encode({ ...event, cancellation: { ...event.cancellation, done: true } })),
    ],
    entry: { actor: terminalId, action: 'event-all-refunded', subject: key, detail: { operationId } },
  })
}

/** The orders that have a place of the event. No new orders can appear, because its ticket types are closed. */
async function ordersOf({ connection }: CancellationsOptions, eventId: string): Promise<Set<string>> {
  const orders = new Set<string>()
  for await (const { kvs } of connection.pages(keyspace.claim.prefix(eventId)))
    for (const kv of kvs) {
      const decoded = keyspace.claim.decode(kv.value)
      if (decoded.ok && 'orderId' in decoded.value) orders.add(String(decoded.value.orderId))
    }
  return orders
}

/** @returns whether the basket had places of the event. */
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
