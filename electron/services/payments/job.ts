import { bulkhead } from 'cockatiel'
import { isRefusal } from '#shared/contract/refusals'
import type { StripeTrouble } from '#shared/stripe/stripe'
import { type BackgroundJob, backgroundJob } from '../../cluster/background-job'
import { keyspace } from '../../data/keyspace'
import { keptOf, settingOf } from '../../data/replica'
import { caughtUp } from '../../terminal/caught-up'
import { hostOf } from '../../terminal/hosted'
import { reservationClockMs } from '../../terminal/trusted-date'
import { orderKey, readOrders } from '../orders'
import { changeStatus, keyHolders, stripeModeOf } from '../stripe'
import { advanceBatch, doneOf } from './batches'
import { followEvents } from './events'
import { payableUntilMs, reviewLink } from './links'
import { isRecovering, type PaymentParts } from './parts'
import { completeRefund } from './reconcile'
import { needsAction } from './refunds'

const { paymentRequest, queuedRefund, refundBatch, era, config } = keyspace
const minuteMs = 60_000
/** Stripe limits reads, so events are polled often only while a customer is likely to be paying. */
const polling = { checkoutMs: 15_000, oftenMs: minuteMs, rarelyMs: 10 * minuteMs, afterLinkMs: 60 * minuteMs }
/** Other tills leave a task to the till that began it for this long. */
const headStartMs = 30_000
const retries = { firstMs: 2_000, longestMs: 5 * minuteMs }
const tasksAtOnce = 8
/** A run looks at every request, so with this many it no longer follows each change at once. */
const rush = { requests: 20, pauseMs: 500 }

interface Task {
  name: string
  /** The terminal whose till does the task, unless that has stopped or fails to. */
  terminalId: string
  run(): Promise<void>
}

interface Attempts {
  sinceMs: number
  failures: number
  notBeforeMs: number
  /** Why the last attempt failed, if Stripe was the cause. */
  trouble?: StripeTrouble | undefined
}

/**
 * Does everything that needs Stripe but that nobody is waiting for: polling events, closing links, sending refunds and
 * working through batches. Every till that has the key runs it. The tasks are derived from stored keys and are all
 * idempotent, so it does not matter which till does them, or how often.
 */
export function keepPayments(parts: PaymentParts): BackgroundJob {
  const { replica, clock, stripe, terminalId, log } = parts
  const readEvents = followEvents(parts)
  const limited = bulkhead(tasksAtOnce, Number.MAX_SAFE_INTEGER)
  /** By order key: until when the order can be paid with its link. An entry is dropped when the order changes. */
  const payable = new Map<string, { requestId: string; untilMs: number }>()
  let attempts = new Map<string, Attempts>()
  let hasSimulatedEvents = false

  const isSimulation = () => stripeModeOf(replica.state) === 'simulation'
  const links = () => [...keptOf(replica.state, paymentRequest).values()]

  async function linkTasks(): Promise<Task[]> {
    // A customer who has come back from Stripe's page is already finishing their own payment.
    const unread = links().filter(
      ({ orderId, requestId, checkout }) =>
        payable.get(orderKey(orderId))?.requestId !== requestId && !(checkout && parts.isInTurn(orderId)),
    )
    const entries = unread.map(request => ({ request, entry: { requestId: request.requestId, untilMs: 0 } }))
    // Entries are added before the read, so that a change during the read drops them again.
    for (const { request, entry } of entries) payable.set(orderKey(request.orderId), entry)
    const records = await readOrders(
      parts.connection,
      unread.map(({ orderId }) => orderId),
    )
    const orders = new Map(records.map(({ order }) => [order.orderId, order]))
    for (const { request, entry } of entries)
      entry.untilMs = payableUntilMs(parts, orders.get(request.orderId), request)
    const open = new Set(links().map(({ orderId }) => orderKey(orderId)))
    for (const key of payable.keys()) if (!open.has(key)) payable.delete(key)
    const nowMs = reservationClockMs(parts)
    return links()
      .filter(({ orderId }) => (payable.get(orderKey(orderId))?.untilMs ?? nowMs + 1) <= nowMs)
      .map(({ orderId, requestId, terminalId }) => ({
        name: requestId,
        terminalId,
        run: () => reviewLink(parts, orderId).finally(() => payable.delete(orderKey(orderId))),
      }))
  }

  const refundTasks = (): Task[] =>
    [...keptOf(replica.state, queuedRefund)]
      .filter(([, refund]) => needsAction(parts, refund))
      .map(([name, refund]) => ({
        name,
        terminalId: refund.terminalId,
        run: () => completeRefund(parts, refund),
      }))

  const batchTasks = (): Task[] =>
    [...keptOf(replica.state, refundBatch)]
      .filter(([, one]) => one.booked < one.orderIds.length || doneOf(replica.state, one) === one.booked)
      .map(([name, { eventId, terminalId }]) => ({
        name,
        terminalId,
        run: () => advanceBatch(parts, eventId),
      }))

  function eventTasks(): Task[] {
    const sinceMs = (at = '') => Math.abs(clock.now() - Date.parse(at))
    const { checkedAt } = settingOf(replica.state, 'stripeStatus') ?? {}
    const isBusy = links().some(({ at }) => sinceMs(at) < polling.afterLinkMs)
    const pauseMs = links().some(one => one.checkout)
      ? polling.checkoutMs
      : isBusy
        ? polling.oftenMs
        : polling.rarelyMs
    const isDue = !(sinceMs(checkedAt) < pauseMs)
    const run = () => {
      hasSimulatedEvents = false
      return readEvents()
    }
    if (!isSimulation())
      return isDue ? [{ name: 'events', terminalId: keyHolders(replica.state)[0] ?? terminalId, run }] : []
    return hasSimulatedEvents ? [{ name: 'events', terminalId, run }] : []
  }

  /** @returns whether the task was run */
  async function attempt(task: Task): Promise<boolean> {
    const nowMs = clock.monotonic()
    const state: Attempts = attempts.get(task.name) ?? { sinceMs: nowMs, failures: 0, notBeforeMs: 0 }
    attempts.set(task.name, state)
    const till = hostOf(replica.state, task.terminalId)
    const isLeftToOther =
      till !== terminalId &&
      (isSimulation() || (keyHolders(replica.state).includes(till) && nowMs < state.sinceMs + headStartMs))
    if (isLeftToOther || nowMs < state.notBeforeMs) return false
    try {
      await task.run()
      attempts.delete(task.name)
    } catch (err) {
      const pauseMs = Math.min(retries.longestMs, retries.firstMs * 2 ** state.failures++)
      state.notBeforeMs = clock.monotonic() + pauseMs
      if (state.failures === 1)
        log.warn({ 'event.action': 'payment-task-failed', err }, 'a Stripe task will be tried again')
      state.trouble = isRefusal(err, 'STRIPE_FAILED') ? err.data.why : undefined
    }
    return true
  }

  const job = backgroundJob(parts, {
    name: 'payments',
    does: 'complete Stripe payments and refunds',
    everyMs: 5_000,
    atOnce: true,
    async work(signal) {
      if (!stripe.hasKey() || isRecovering(replica)) return Number.POSITIVE_INFINITY
      // The simulation also serves the pages of its links.
      if (isSimulation() && links().some(link => link.terminalId === terminalId)) await stripe.simulation()
      const tasks = [...eventTasks(), ...(await linkTasks()), ...batchTasks(), ...refundTasks()]
      attempts = new Map([...attempts].filter(([name]) => tasks.some(task => task.name === name)))
      const ran = await Promise.all(
        tasks.map(task => limited.execute(() => !signal.aborted && attempt(task))),
      )
      if (ran.includes(true)) {
        const trouble = [...attempts.values()].find(one => one.trouble)?.trouble
        await changeStatus(parts, () => ({ trouble }))
        // Otherwise the next run could repeat a task that has just been done.
        await caughtUp(parts)
      }
      if (attempts.size > 0) return retries.firstMs
      return isSimulation() && links().length === 0 ? Number.POSITIVE_INFINITY : undefined
    },
    onClose: replica.onChange(({ anew, kinds, orders, edited }) => {
      if (anew || edited.size > 0) payable.clear()
      const hasChanged = [...orders].filter(key => payable.delete(key)).length > 0
      const watched = [paymentRequest, queuedRefund, refundBatch, era, config.stripe]
      if (anew || hasChanged || watched.some(({ name }) => kinds.has(name)))
        job.soon(keptOf(replica.state, paymentRequest).size > rush.requests ? rush.pauseMs : 1)
    }),
  })
  stripe.onSimulatedEvent(() => {
    hasSimulatedEvents = true
    job.soon(1)
  })
  hasSimulatedEvents = links().some(link => link.terminalId === terminalId)
  return job
}
