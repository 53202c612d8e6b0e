import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '../../../platform/logging/log'
import type { JobState, PrintQueue, QueuedJob, Unknown } from '../../../platform/os/model'
import type { PrintHooks } from '../printable'
import { PrinterFailure } from '../printer'
import type { Delay } from '../printer/print'

/** The maximum number of pieces in one system job. After a failure, only that job's pieces have an unknown outcome. */
export const piecesInJob = 12
/** A job's polling interval starts at an eighth of this value, and then doubles. */
const askEveryMs = 1_000
/** An office printer may take this long to wake up. */
const slowMs = 20_000

type Hooks = Pick<PrintHooks, 'signal' | 'delayed'>

/** A system print queue. A job stays queued only for as long as the till is tracking it. */
export interface FollowedQueue {
  /** Checks whether anything prevents printing. @throws PrinterFailure if the queue is gone or is rejecting jobs */
  look(): Promise<Delay | undefined>
  /** Waits while the queue is paused or offline. A job submitted now would print whenever someone resumed the printer. */
  getReady(hooks: Hooks): Promise<void>
  /**
   * Submits a job and waits until it is printed. A failed job is cancelled.
   * @throws PrinterFailure, or the signal's abort reason
   */
  print(submit: () => Promise<QueuedJob>, hooks: Hooks): Promise<void>
}

export function followQueue(options: {
  find(): Promise<PrintQueue | 'gone' | Unknown>
  log: Log
  onLabel(label: string): void
}): FollowedQueue {
  const { find, log, onLabel } = options

  async function look() {
    const queue = await find()
    if (typeof queue === 'string') throw new PrinterFailure('gone')
    onLabel(queue.label)
    if (queue.problem === 'refused') throw new PrinterFailure('refused')
    return queue.problem
  }

  async function delayOf(state: JobState): Promise<Delay | undefined> {
    const queue = await find()
    const problem = typeof queue === 'string' ? undefined : queue.problem
    // A queue that rejects new jobs still prints its existing ones.
    if (problem && problem !== 'refused') return problem
    return (['stopped', 'off', 'out-of-paper', 'fault'] as const).find(delay => delay === state)
  }

  async function untilPrinted(job: QueuedJob, { signal, delayed }: Hooks) {
    const since = performance.now()
    let wasStuck = false
    for (let waitMs = askEveryMs / 8; ; waitMs = Math.min(askEveryMs, waitMs * 2)) {
      const state = await job.state()
      // Assume that a vanished job was printed, unless it was stuck (so someone may have deleted it) or its queue was
      // deleted.
      if (state === 'printed' || (state === 'gone' && !wasStuck && !(await look()))) return delayed(undefined)
      if (state === 'gone' || state === 'cancelled' || state === 'unknown')
        throw new Error(`the job is ${state}`)
      if (waitMs === askEveryMs) {
        const delay = await delayOf(state)
        wasStuck = delay !== undefined || state === 'waiting'
        delayed(delay ?? (performance.now() - since >= slowMs ? 'slow' : undefined))
      }
      await pause(waitMs, undefined, { signal })
    }
  }

  return {
    look,
    async getReady({ signal, delayed }) {
      for (let problem = await look(); problem === 'stopped' || problem === 'off'; problem = await look()) {
        delayed(problem)
        await pause(askEveryMs, undefined, { signal })
      }
      delayed(undefined)
    },
    async print(submit, hooks) {
      let job: QueuedJob | undefined
      try {
        job = await submit()
        await untilPrinted(job, hooks)
      } catch (err) {
        // The cashier now decides what happens to this job, so the system must not print it later.
        await job?.cancel().catch(() => {})
        hooks.signal.throwIfAborted()
        log.warn(
          { 'event.action': 'system-print-failed', err },
          'printing through the operating system failed',
        )
        throw new PrinterFailure(job ? 'unconfirmed' : 'refused', err)
      }
    },
  }
}
