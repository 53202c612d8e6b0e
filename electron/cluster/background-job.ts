import { isRefusal } from '#shared/contract/refusals'
import type { Clock } from '../platform/clock'
import type { Log } from '../platform/logging/log'
import { ClusterFailure } from './etcd/model'

/** Work that a terminal does again and again by itself. Two looks never overlap. */
export interface BackgroundJob {
  /** Starts the timer. The terminal calls it when the background job's capability has recovered. */
  begin(): void
  /** Looks once, after a look that is under way. A failure goes to the log, and the background job goes on. */
  look(): Promise<void>
  /** Makes sure that a background job which has begun looks within this time. */
  soon(withinMs?: number): void
  close(): void | Promise<void>
}

export interface BackgroundJobPlan {
  /** The log names a failure `<name>-failed`. */
  name: string
  /** Completes the log's sentence "could not …". */
  does: string
  /** The pause between two looks. One from a range is drawn anew each time, so that tills do not act together. */
  everyMs: number | { least: number; most: number }
  /** The pause after a failure, if it is another one. */
  againMs?: number
  /** The first look comes when the background job begins, and not after the first pause. */
  atOnce?: boolean
  /**
   * @param signal aborts when the background job is closed
   * @returns the pause before the next look, if it is not the usual one. After `Infinity`, only `soon` brings a look.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: it is what an async function without a result resolves to.
  work(signal: AbortSignal): Promise<number | void>
  /** Ends what the background job listens to or has open. */
  onClose?(): void | Promise<void>
}

export function backgroundJob(
  { clock, log }: { clock: Clock; log: Log },
  plan: BackgroundJobPlan,
): BackgroundJob {
  const { name, does, everyMs } = plan
  const closing = new AbortController()
  const { signal } = closing
  let hasBegun = false
  let timer: { atMs: number; cancel(): void } | undefined
  let running: Promise<void> | undefined
  let waiting: Promise<void> | undefined
  let lastFailure: string | undefined

  const pauseMs = () =>
    typeof everyMs === 'number' ? everyMs : everyMs.least + Math.random() * (everyMs.most - everyMs.least)

  function stopTimer(): void {
    timer?.cancel()
    timer = undefined
  }

  function lookIn(ms: number): void {
    const atMs = clock.monotonic() + ms
    if (!hasBegun || signal.aborted || atMs >= (timer?.atMs ?? Number.POSITIVE_INFINITY)) return
    stopTimer()
    const cancel = clock.after(ms, () => {
      timer = undefined
      return look()
    })
    timer = { atMs, cancel }
  }

  /** A cluster that does not answer, or another till that was faster, is no fault of this one. */
  function report(err: unknown): void {
    if (signal.aborted || String(err) === lastFailure) return
    lastFailure = String(err)
    const level = err instanceof ClusterFailure || isRefusal(err) ? 'info' : 'error'
    log[level]({ 'event.action': `${name}-failed`, err }, `could not ${does}; will try again`)
  }

  async function lookNow(): Promise<void> {
    if (signal.aborted) return
    stopTimer()
    try {
      const nextMs = await plan.work(signal)
      lastFailure = undefined
      lookIn(nextMs ?? pauseMs())
    } catch (error) {
      report(error)
      lookIn(plan.againMs ?? pauseMs())
    }
  }

  /** All who ask during a look share the one look that follows it. */
  function look(): Promise<void> {
    if (running) {
      waiting ??= running.then(() => {
        waiting = undefined
        return look()
      })
      return waiting
    }
    running = lookNow().finally(() => {
      running = undefined
    })
    return running
  }

  return {
    look,
    begin() {
      hasBegun = true
      if (plan.atOnce) void look()
      else lookIn(pauseMs())
    },
    soon(withinMs = 0) {
      if (withinMs > 0) lookIn(withinMs)
      else if (hasBegun) void look()
    },
    close() {
      closing.abort()
      stopTimer()
      return plan.onClose?.()
    },
  }
}
