import { expect, it } from 'vitest'
import { createConfirmations } from './confirmations'

it('covers only the last fifteen minutes, even if nothing has been confirmed since', () => {
  let nowMs = 0
  const clock = { now: () => nowMs, monotonic: () => nowMs }
  const confirmations = createConfirmations(clock)
  expect(confirmations.lately).toBeUndefined()
  for (const ms of [4, 5, 90]) confirmations.add(ms)
  expect(confirmations.lately).toEqual({ medianMs: 5, slowMs: 90, count: 3 })
  nowMs = 16 * 60_000
  expect(confirmations.lately).toBeUndefined()
  expect(confirmations.nowMs).toBeUndefined()
  expect(confirmations.last).toEqual({ at: 0, ms: 90 })
})
