import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { systemClock } from '../platform/clock'
import type { Log } from '../platform/logging/log'
import { type BackgroundJobPlan, backgroundJob } from './background-job'
import { ClusterFailure } from './etcd/model'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function backgroundJobWith(plan: Partial<BackgroundJobPlan> & Pick<BackgroundJobPlan, 'work'>) {
  const told: string[] = []
  const at = (level: string) => (_: unknown, sentence: string) => told.push(`${level}: ${sentence}`)
  const log = { info: at('info'), error: at('error') } as unknown as Log
  return {
    told,
    ...backgroundJob({ clock: systemClock, log }, { name: 'sweep', does: 'sweep', everyMs: 100, ...plan }),
  }
}

it('runs only between begin and close, with a pause after each run', async () => {
  const work = vi.fn(() => new Promise<void>(resolve => setTimeout(resolve, 50)))
  const sweep = backgroundJobWith({ work })
  sweep.soon()
  sweep.soon(10)
  await vi.advanceTimersByTimeAsync(500)
  expect(work).toHaveBeenCalledTimes(0)
  sweep.begin()
  await vi.advanceTimersByTimeAsync(420)
  expect(work).toHaveBeenCalledTimes(3)
  sweep.close()
  await vi.advanceTimersByTimeAsync(500)
  expect(work).toHaveBeenCalledTimes(3)
})

it('coalesces all requests made during a run into one follow-up run', async () => {
  const steps: string[] = []
  const sweep = backgroundJobWith({
    async work() {
      steps.push('begins')
      await new Promise(resolve => setTimeout(resolve, 10))
      steps.push('ends')
    },
  })
  const all = Promise.all([sweep.look(), sweep.look(), sweep.look()])
  await vi.advanceTimersByTimeAsync(50)
  await all
  expect(steps).toEqual(['begins', 'ends', 'begins', 'ends'])
})

it('sleeps for as long as its work specifies, and wakes for the earliest request', async () => {
  const work = vi.fn(async () => Number.POSITIVE_INFINITY)
  const sweep = backgroundJobWith({ work, atOnce: true })
  sweep.begin()
  await vi.advanceTimersByTimeAsync(10_000)
  expect(work).toHaveBeenCalledTimes(1)
  for (const ms of [300, 30, 3_000]) sweep.soon(ms)
  await vi.advanceTimersByTimeAsync(30)
  expect(work).toHaveBeenCalledTimes(2)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(work).toHaveBeenCalledTimes(2)
})

it('continues after a failure, logs each failure once, and logs only bugs as errors', async () => {
  const silent = new ClusterFailure('unavailable', 'no answer')
  const failures = [silent, silent, new TypeError('a bug')]
  const sweep = backgroundJobWith({
    againMs: 10,
    atOnce: true,
    async work() {
      if (failures.length > 0) throw failures.shift()
    },
  })
  sweep.begin()
  await vi.advanceTimersByTimeAsync(35)
  expect(sweep.told).toEqual([
    'info: could not sweep; will try again',
    'error: could not sweep; will try again',
  ])
})
