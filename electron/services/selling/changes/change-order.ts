import type { Deal } from '#shared/domain/deal'
import type { Order } from '#shared/domain/order'
import { isRefusal, Refusal } from '#shared/errors/refusals'
import { ClusterFailure, type KeyValue, type Txn } from '../../../cluster/model'
import { put, unchanged } from '../../../cluster/txn'
import { keyspace } from '../../../keyspace'
import { instantOf } from '../../clock'
import { isUnanswered, unknownAfter } from '../../refusing'
import type { TerminalParts } from '../../uses'
import type { Journal } from '../journal'
import { readBack } from '../places/conflicts'
import type { Approved } from '../seller'
import { sendUntilAnswered } from '../send'
import { isDone, type Other, orderKey, type PlanStep } from './order-step'
import { planned, type Stored } from './step-transaction'

/** Which step on which order. The page draws `operationId` when the step begins and sends it with every try. */
export interface StepId {
  orderId: string
  operationId: string
}

/** Carries out steps on orders that are there, each exactly once. */
export interface OrderChanger {
  /**
   * @throws Refusal what `plan` throws; `NOT_FOUND`; `APPROVAL_NEEDED` where nobody said yes to what takes one;
   * `EDITED_MEANWHILE` when others were always faster.
   */
  change(by: Approved, step: StepId, plan: PlanStep): Promise<Order>
  /**
   * As `change`, for a step that needs something else to stand still: `prepare` gets what carries the step out, and is
   * not run at all where it was carried out before.
   */
  changeAfter(step: StepId, prepare: (work: Work) => Promise<Order>): Promise<Order>
  /** The order after the step, or undefined once the step can never be carried out. */
  settle(step: StepId): Promise<Order | undefined>
}

type Work = (by: Approved, plan: PlanStep) => Promise<Order>

/** How long a step without an answer is sent again before the page is told that its outcome is unknown. */
const resendForMs = 8_000
/** How often a step is planned anew because the order, the ledger or another key moved. */
const planTries = 12

interface OrderChangerOptions extends TerminalParts {
  journal: Journal
}

/**
 * Each transaction compares the order's revision and writes the order with the step's id in it. So of all copies of a
 * step one at most is carried out, and the id in the order says whether one was. "Not done" is told only when no copy
 * is out, when the order or the ledger has moved past every copy, or after the order was rewritten as it is: the fence.
 */
export function createOrderChanger(options: OrderChangerOptions): OrderChanger {
  const { book, journal } = options
  const running = new Map<string, Promise<Order>>()

  /** The same step asked for again, while it is carried out or after, is the same step. */
  const changeAfter: OrderChanger['changeAfter'] = (step, prepare) => {
    const already = running.get(step.operationId)
    if (already) return already
    const change = book
      .inTurn(async () => {
        const before = await stored(options, step.orderId)
        if (isDone(before.order, step.operationId)) {
          await noteEnd(options, step, before.order)
          return before.order
        }
        try {
          return await prepare((by, plan) => once(options, by, step, plan, before))
        } catch (error) {
          // Refused before anything was sent, while a copy of an earlier try may still arrive: see to it first.
          if (!(error instanceof Refusal) || !journal.openSteps.has(step.operationId)) throw error
          const made = await fence(options, step)
          if (made) return made
          throw error
        }
      })
      // One whose messages were all answered has its end in the journal by now.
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
      book.inTurn(async () => {
        try {
          return await fence(options, step)
        } catch (error) {
          if (!isRefusal(error, 'NOT_FOUND')) throw error
          // Every copy of the step compares an order that is there.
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
  plan: PlanStep,
  asRead: Stored,
): Promise<Order> {
  const { journal, book, connection, clock, log } = options
  const { orderId, operationId } = step
  let before = asRead
  // A copy of an earlier try, perhaps of an earlier life of this terminal, may still arrive.
  let doubtful = journal.openSteps.has(operationId)
  let begun = doubtful

  /** Says no, once that is certain. */
  const deny = async (refusal: unknown): Promise<Order> => {
    const made = doubtful ? await fence(options, step) : undefined
    if (made) return made
    await noteEnd(options, step, undefined)
    throw refusal
  }

  try {
    for (let tries = 0; tries < planTries; tries++) {
      const latest = await book.latest()
      let next: Awaited<ReturnType<typeof planned>>
      try {
        next = await planned(options, by, step, before, latest, plan)
      } catch (error) {
        if (error instanceof Refusal) return deny(error)
        throw error
      }
      if (!begun) await begin(options, step, next.deal)
      begun = true
      book.forget()
      const doubtfulBefore = doubtful
      const result = await sendUntilAnswered(connection, clock, next.txn, resendForMs, failure => {
        doubtful = true
        log.warn(
          { 'event.action': 'step-unanswered', 'order.id': orderId, err: failure },
          'the answer to a change of an order was lost; asking what became of it',
        )
      })
      if (result.succeeded) {
        book.written(next.ledger, result.revision)
        await noteEnd(options, step, next.order)
        return next.order
      }
      const [orderKv, ledgerKv, ...others] = readBack(result.results)
      const now = orderKv && keyspace.order.edit(orderKv)
      if (!orderKv || !now || now.status === 'abandoned') throw new Error(`order ${orderId} is gone`)
      if (isDone(now, operationId)) {
        await noteEnd(options, step, now)
        return now
      }
      const orderMoved = orderKv.modRevision !== before.kv.modRevision
      const ledgerMoved = (ledgerKv?.modRevision ?? 0) !== latest.modRevision
      before = { kv: orderKv, order: now }
      if (orderMoved || ledgerMoved) {
        // Every copy so far compares what has moved.
        doubtful = false
        continue
      }
      // Another key moved, and with it the copies of this very plan died, unless it may come back to what it was: a key
      // that was absent may be absent again. Those of an earlier plan may not have died.
      if (next.others.some((other, n) => other.modRevision > 0 && isMoved(other, others[n])))
        doubtful = doubtfulBefore
      const refusal = next.others
        .map((other, n) => isMoved(other, others[n]) && other.refused?.(others[n]))
        .find(Boolean)
      if (refusal) return deny(refusal)
    }
    return deny(new Refusal('EDITED_MEANWHILE', { what: orderId }))
  } catch (error) {
    // No copy is out that could still be carried out.
    if (error instanceof ClusterFailure && !isUnanswered(error) && !doubtful)
      await noteEnd(options, step, undefined)
    throw error
  }
}

/** Rewrites the order as it is: no copy of the step can be carried out after that. Or finds it done. */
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

/** What the cluster says stands, written down here or not: the next start settles a step without an end. */
async function noteEnd(
  options: OrderChangerOptions,
  { operationId, orderId }: StepId,
  order: Order | undefined,
) {
  const { journal, book, log } = options
  if (!journal.openSteps.has(operationId)) return
  try {
    await journal.endedStep(operationId, order, book.mark)
  } catch (error) {
    log.error(
      { 'event.action': 'journal-failed', 'order.id': orderId, err: error },
      'could not close a journal entry; the next start will',
    )
  }
}

async function begin(options: OrderChangerOptions, { orderId, operationId }: StepId, deal: Deal | undefined) {
  const { journal, clock, log } = options
  try {
    await journal.beginStep({ orderId, operationId, at: instantOf(clock), deal })
  } catch (error) {
    log.error(
      { 'event.action': 'journal-failed', 'order.id': orderId, err: error },
      'could not write to the journal; nothing was sent',
    )
    throw new Refusal('DISK_FAILED', {}, { cause: error })
  }
}

async function stored({ connection }: OrderChangerOptions, orderId: string): Promise<Stored> {
  const kv = await connection.get(orderKey(orderId))
  const order = kv && keyspace.order.edit(kv)
  if (!kv || !order || order.status === 'abandoned')
    throw new Refusal('NOT_FOUND', { what: 'order', id: orderId })
  return { kv, order }
}

/** Whether a key is not as it was read. */
const isMoved = ({ modRevision }: Other, now: KeyValue | undefined) => (now?.modRevision ?? 0) !== modRevision
