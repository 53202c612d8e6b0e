import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import type { Order, StepId } from '#shared/orders/order'
import { isCertain } from '../transport/failures'
import { type RetryOptions, untilAnswered } from '../transport/until-answered'
import { whyUnanswered } from '../ui/text/failures'

/** The polling progress for a call whose response was lost. */
export interface RetryStatus {
  tries: number
  /** Epoch milliseconds; undefined while a query is in flight. */
  nextTryAt?: number | undefined
  /** Why the last query failed. Set only if waiting will not be enough to fix the problem. */
  why?: string | undefined
}

/** A call that changes the cluster, with the id that the page generated for it. */
export interface TrackedCall<Answer> {
  id: string
  /** Absent if the page sent the call before a reload. */
  send?: (() => Promise<Answer>) | undefined
  /** Asks the terminal for the call's outcome. Resolves only when the outcome is certain. */
  ask(): Promise<Answer>
  onLost?(): void
}

export type CallOutcome<Answer> = { answer: Answer; wasLost: boolean } | { refused: unknown }

/** The outcome of a step on an order. `refused` is the reason why the step failed, if the terminal gave one. */
export type StepEnd = { how: 'done'; order: Order; wasLost: boolean } | { how: 'not-done'; refused?: unknown }

/** Whether a step was refused because there is no open shift for its cash. */
export const lacksShift = (end: StepEnd | undefined): boolean =>
  end?.how === 'not-done' && isRefusal(end.refused, 'NO_SHIFT')

interface OutcomesOptions extends Pick<RetryOptions, 'now' | 'wait'> {
  orders: Pick<TerminalClient['orders'], 'settleStep'>
  /** Called when this window shows a step's outcome, so that the terminal does not need to report it again after a restart. */
  onShown?(operationId: string): void
  /** Called after each successful step. */
  onStep?(order: Order, operationId: string): void
}

/**
 * Brings every sale, step and move of a till to a certain end:
 *
 *     sent ── answer, or a certain no ──────────────▶ ended
 *       └──── answer lost ──▶ asking ── answer ──────▶ ended
 *                             (again and again)
 */
export function createOutcomes({ orders, now, wait, onShown, onStep }: OutcomesOptions) {
  const calls = create<Readonly<Record<string, 'sent' | RetryStatus>>>(() => ({}))

  async function follow<Answer>({
    id,
    send,
    ask,
    onLost,
  }: TrackedCall<Answer>): Promise<CallOutcome<Answer>> {
    calls.setState({ [id]: 'sent' })
    try {
      if (send) return { answer: await send(), wasLost: false }
    } catch (refused) {
      if (isCertain(refused)) return { refused }
    }
    let asking: RetryStatus = { tries: 0 }
    const tell = (change: Partial<RetryStatus>) => {
      asking = { ...asking, ...change }
      calls.setState({ [id]: asking })
    }
    onLost?.()
    const answer = await untilAnswered(ask, {
      now,
      wait,
      onTry: () => tell({ tries: asking.tries + 1, nextTryAt: undefined }),
      onNoAnswer: (nextTryAt, failure) => tell({ nextTryAt, why: whyUnanswered(failure) }),
    })
    return { answer, wasLost: true }
  }

  const of = <Answer>(call: TrackedCall<Answer>) =>
    follow(call).finally(() => calls.setState(({ [call.id]: _ended, ...others }) => others, true))

  /** @param isShownLater true if the screen for the outcome may not be open yet. The caller then calls `shown` once it opens. */
  async function ofStep(
    { orderId, operationId }: StepId,
    send?: () => Promise<Order>,
    isShownLater = false,
  ): Promise<StepEnd> {
    const ask = async () => {
      const said = await orders.settleStep({ orderId, operationId })
      return said.outcome === 'done' ? said.order : undefined
    }
    const end = await of({ id: operationId, send, ask })
    if ('refused' in end) return { how: 'not-done', ...end }
    if (end.answer && !(end.wasLost && isShownLater)) onShown?.(operationId)
    if (end.answer) onStep?.(end.answer, operationId)
    return end.answer ? { how: 'done', order: end.answer, wasLost: end.wasLost } : { how: 'not-done' }
  }

  /** False after a reload, until the call's owner resumes it. */
  const isFollowed = (id: string) => id in calls.getState()

  return { calls, of, ofStep, isFollowed, shown: (operationId: string) => onShown?.(operationId) }
}
export type Outcomes = ReturnType<typeof createOutcomes>
