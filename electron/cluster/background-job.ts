import { isRefusal } from '#shared/contract/refusals'
import type { Clock } from '../platform/clock'
import type { Log } from '../platform/logging/log'
import { ClusterFailure } from './etcd/model'

/** Work that a terminal repeats automatically. Runs never overlap. */
export interface BackgroundJob {
  /** Starts the timer. The terminal calls this once the job's capability has recovered. */
  begin(): void
  /** Runs the job once, after any run in progress. A failure is logged and does not stop the job. */
  look(): Promise<void>
  /** If the job has been started, ensures that it runs within `withinMs`. */
  soon(withinMs?: number): void
  close(): void | Promise<void>
}

export interface BackgroundJobPlan {
  /** Failures are logged as `<name>-failed`. */
  name: string
  /** Completes the log message "could not …". */
  does: string
  /** The pause between runs. Given a range, the job picks a random pause each time, so that tills do not all run it at once. */
  everyMs: number | { least: number; most: number }
  /** The pause after a failure, if different from the usual pause. */
  againMs?: number
  /** Run as soon as the job starts, rather than after the first pause. */
  atOnce?: boolean
  /**
   * @param signal aborts when the job is closed
   * @returns the pause before the next run, if it differs from the usual pause. If it is `Infinity`, only `soon` triggers
   * another run.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: it is what an async function without a result resolves to.
  work(signal: AbortSignal): Promise<number | void>
  /** Releases the job's listeners and open resources. */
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

  /** It is not this till's fault if the cluster is unreachable or another till wins a race. */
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

  /** All requests made during a run share a single follow-up run. */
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
