import { setTimeout as pause } from 'node:timers/promises'
import type { Log } from '../../../platform/logging/log'
import type { JobState, PrintQueue, QueuedJob, Unknown } from '../../../platform/os/model'
import type { PrintHooks } from '../printable'
import { PrinterFailure } from '../printer'
import type { Delay } from '../printer/print'

/** How many pieces make one job of the system at most. Only these are in doubt after a failure. */
export const piecesInJob = 12
/** The pause between two questions about a job begins at an eighth of this, and doubles. */
const askEveryMs = 1_000
/** An office printer may take this long to wake up. */
const slowMs = 20_000

type Hooks = Pick<PrintHooks, 'signal' | 'delayed'>

/** A print queue of the system. A job stays in it only for as long as the till follows that job. */
export interface FollowedQueue {
  /** What keeps it from printing. @throws PrinterFailure if it is gone, or takes no jobs */
  look(): Promise<Delay | undefined>
  /** Waits while it is paused or offline. In the system, a job would come out whenever somebody resumes the printer. */
  getReady(hooks: Hooks): Promise<void>
  /** Submits a job, and waits until it is printed. Otherwise takes it back. @throws PrinterFailure; the signal's reason */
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
    // A queue that takes no new jobs still prints those that it has.
    if (problem && problem !== 'refused') return problem
    return (['stopped', 'off', 'out-of-paper', 'fault'] as const).find(delay => delay === state)
  }

  async function untilPrinted(job: QueuedJob, { signal, delayed }: Hooks) {
    const since = performance.now()
    let wasStuck = false
    for (let waitMs = askEveryMs / 8; ; waitMs = Math.min(askEveryMs, waitMs * 2)) {
      const state = await job.state()
      // A job that has left no trace was printed, unless somebody had a reason to delete it, or deleted its queue.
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
        // The cashier decides about this paper now, so the system must not print it later.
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
