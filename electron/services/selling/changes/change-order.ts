import { isRefusal, Refusal } from '#shared/contract/refusals'
import type { Order, StepId } from '#shared/orders/order'
import type { SaleSummary } from '#shared/selling/sale-summary'
import { ClusterFailure, type KeyValue, type Txn } from '../../../cluster/etcd/model'
import { put, unchanged } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { instantOf } from '../../../platform/clock'
import { isUnanswered, unknownAfter } from '../../../terminal/refusing'
import type { TerminalParts } from '../../../terminal/uses'
import type { Journal } from '../journal'
import { readBack } from '../places/conflicts'
import type { Approved } from '../seller'
import { sendUntilAnswered, unlessFull } from '../send'
import { isDone, type NamedPlan, type Other, orderKey } from './step-plan'
import { type LoadedOrder, planned } from './step-transaction'

/** Applies steps to existing orders, each exactly once. */
export interface OrderChanger {
  /**
   * @throws Refusal `NOT_FOUND`; `ORDER_IS` if the order's state does not allow the step; `APPROVAL_NEEDED` if a required
   * approval is missing; `EDITED_MEANWHILE` if every attempt lost a race; or any refusal that `plan` throws
   */
  change(by: Approved, step: StepId, plan: NamedPlan): Promise<Order>
  /**
   * Like `change`, but for a step that must first lock something else. `prepare` receives the function that carries out
   * the step. If the step is already done, `prepare` is not called.
   */
  changeAfter(step: StepId, prepare: (work: OrderChangeRunner) => Promise<Order>): Promise<Order>
  /** Returns the order after the step, or undefined once it is certain that the step will never be applied. */
  settle(step: StepId): Promise<Order | undefined>
}

type OrderChangeRunner = (by: Approved, plan: NamedPlan) => Promise<Order>

/** How long an unanswered step is resent before its outcome is reported to the page as unknown. */
const resendForMs = 8_000
/** How many times a step is planned when the order, the terminal's sequences or another key keeps changing. */
const planTries = 12

interface OrderChangerOptions extends TerminalParts {
  journal: Journal
}

/**
 * Each transaction compares the order's revision and writes the step's id into the order. At most one copy of a step can
 * therefore succeed, and the order shows whether one did.
 *
 * "Not done" is reported in only three cases:
 * - no copy is in flight;
 * - a change to the order or to the terminal's sequences has made every copy stale;
 * - the order has been fenced, that is, written back with the same value.
 */
export function createOrderChanger(options: OrderChangerOptions): OrderChanger {
  const { auditLog, journal } = options
  const running = new Map<string, Promise<Order>>()

  /** Idempotent: a retry during or after the step does not repeat it. */
  const changeAfter: OrderChanger['changeAfter'] = (step, prepare) => {
    const already = running.get(step.operationId)
    if (already) return already
    const change = auditLog
      .inTurn(async () => {
        const before = await stored(options, step.orderId)
        if (isDone(before.order, step.operationId)) {
          await noteEnd(options, step, before.order)
          return before.order
        }
        try {
          return await prepare((by, plan) => once(options, by, step, plan, before))
        } catch (error) {
          // This attempt was refused before it was sent, but an earlier attempt may still arrive, so fence the order
          // first.
          if (!(error instanceof Refusal) || !journal.openSteps.has(step.operationId)) throw error
          const made = await fence(options, step)
          if (made) return made
          throw error
        }
      })
      // If all the step's requests were answered, the journal has closed the step by now.
      .catch((error: unknown) =>
        Promise.reject(journal.openSteps.has(step.operationId) ? unknownAfter(error) : error),
      )
      .finally(() => running.delete(step.operationId))
    running.set(step.operationId, change)
    return change
  }

  return {
    changeAfter,
    change: (by, step, plan) => changeAfter(step, work => work(by, plan)),
    settle: step =>
      auditLog.inTurn(async () => {
        try {
          return await fence(options, step)
        } catch (error) {
          if (!isRefusal(error, 'NOT_FOUND')) throw error
          // The order does not exist, so no copy of the step can succeed.
          await noteEnd(options, step, undefined)
          return undefined
        }
      }),
  }
}

async function once(
  options: OrderChangerOptions,
  by: Approved,
  step: StepId,
  plan: NamedPlan,
  asRead: LoadedOrder,
): Promise<Order> {
  const { journal, auditLog, connection, clock, log } = options
  const { orderId, operationId } = step
  let before = asRead
  // A copy of an earlier attempt, perhaps from a previous run of this terminal, may still arrive.
  let outcomeUnknown = journal.openSteps.has(operationId)
  let begun = outcomeUnknown

  /** Throws the refusal, once no copy of the step can still succeed. */
  const deny = async (refusal: unknown): Promise<Order> => {
    const made = outcomeUnknown ? await fence(options, step) : undefined
    if (made) return made
    await noteEnd(options, step, undefined)
    throw refusal
  }

  try {
    for (let tries = 0; tries < planTries; tries++) {
      const latest = await auditLog.latest()
      let next: Awaited<ReturnType<typeof planned>>
      try {
        next = await planned(options, by, step, before, latest, plan)
      } catch (error) {
        if (error instanceof Refusal) return deny(error)
        throw error
      }
      if (!begun) await begin(options, step, next.deal)
      begun = true
      auditLog.forget()
      const outcomeWasUnknown = outcomeUnknown
      const sent = sendUntilAnswered(connection, clock, next.txn, resendForMs, failure => {
        outcomeUnknown = true
        log.warn(
          { 'event.action': 'step-unanswered', 'order.id': orderId, err: failure },
          'the response to an order change was lost; checking the outcome',
        )
      })
      const result = await unlessFull(sent, outcomeWasUnknown)
      if (!result) return afterFullCluster(options, step)
      if (result.succeeded) {
        auditLog.written(next.sequences, result.revision)
        await noteEnd(options, step, next.order)
        return next.order
      }
      const [orderKv, sequencesKv, ...others] = readBack(result.results)
      const now = orderKv && keyspace.order.edit(orderKv)
      // A restore can remove the order until its till has recovered it.
      if (!orderKv || !now || now.status === 'abandoned') return deny(notFound(orderId))
      if (isDone(now, operationId)) {
        await noteEnd(options, step, now)
        return now
      }
      const orderMoved = orderKv.modRevision !== before.kv.modRevision
      const sequencesMoved = (sequencesKv?.modRevision ?? 0) !== latest.modRevision
      before = { kv: orderKv, order: now }
      if (orderMoved || sequencesMoved) {
        // Every copy sent so far compares against an outdated revision.
        outcomeUnknown = false
        continue
      }
      // Another key has changed, so no copy of this plan can succeed. The exception is a key that was absent, since it
      // could be deleted again. Copies of an earlier plan may still succeed.
      if (next.others.some((other, n) => other.modRevision > 0 && isMoved(other, others[n])))
        outcomeUnknown = outcomeWasUnknown
      const refusal = next.others
        .map((other, n) => isMoved(other, others[n]) && other.refused?.(others[n]))
        .find(Boolean)
      if (refusal) return deny(refusal)
    }
    return deny(new Refusal('EDITED_MEANWHILE', { what: orderId }))
  } catch (error) {
    // Nothing that is still in flight can be applied.
    if (error instanceof ClusterFailure && !isUnanswered(error) && !outcomeUnknown)
      await noteEnd(options, step, undefined)
    throw error
  }
}

/** Returns the order if the step was applied even though the cluster reported that it is out of space. */
async function afterFullCluster(options: OrderChangerOptions, step: StepId): Promise<Order> {
  const { order } = await stored(options, step.orderId)
  const done = isDone(order, step.operationId) ? order : undefined
  await noteEnd(options, step, done)
  if (done) return done
  throw new Refusal('STORAGE_FULL', {})
}

/**
 * Writes the order back with the same value, so that no copy of the step can succeed.
 * @returns the order, if the step had already been applied
 */
async function fence(options: OrderChangerOptions, step: StepId): Promise<Order | undefined> {
  const { connection, clock } = options
  for (let tries = 0; tries < planTries; tries++) {
    const { kv, order } = await stored(options, step.orderId)
    if (isDone(order, step.operationId)) {
      await noteEnd(options, step, order)
      return order
    }
    const txn: Txn = {
      compare: [unchanged(kv.key, kv.modRevision)],
      success: [put(kv.key, kv.value)],
    }
    const { succeeded } = await sendUntilAnswered(connection, clock, txn, resendForMs)
    if (!succeeded) continue
    await noteEnd(options, step, undefined)
    return undefined
  }
  throw new Refusal('EDITED_MEANWHILE', { what: step.orderId })
}

/** A failed journal write does not change the outcome, because any step left open is settled at the next startup. */
async function noteEnd(
  options: OrderChangerOptions,
  { operationId, orderId }: StepId,
  order: Order | undefined,
) {
  const { journal, auditLog, log } = options
  if (!journal.openSteps.has(operationId)) return
  try {
    await journal.endedStep(operationId, order, auditLog.mark)
  } catch (error) {
    log.error(
      { 'event.action': 'journal-failed', 'order.id': orderId, err: error },
      'could not close a journal entry; it will be closed at the next start',
    )
  }
}

async function begin(
  options: OrderChangerOptions,
  { orderId, operationId }: StepId,
  saleSummary: SaleSummary | undefined,
) {
  const { journal, clock, log } = options
  try {
    await journal.beginStep({ orderId, operationId, at: instantOf(clock), deal: saleSummary })
  } catch (error) {
    log.error(
      { 'event.action': 'journal-failed', 'order.id': orderId, err: error },
      'could not write to the journal; nothing was sent',
    )
    throw new Refusal('DISK_FAILED', {}, { cause: error })
  }
}

async function stored({ connection }: OrderChangerOptions, orderId: string): Promise<LoadedOrder> {
  const kv = await connection.get(orderKey(orderId))
  const order = kv && keyspace.order.edit(kv)
  if (!kv || !order || order.status === 'abandoned') throw notFound(orderId)
  return { kv, order }
}

const notFound = (orderId: string) => new Refusal('NOT_FOUND', { what: 'order', id: orderId })

/** Whether a key has changed since it was read. */
const isMoved = ({ modRevision }: Other, now: KeyValue | undefined) => (now?.modRevision ?? 0) !== modRevision
