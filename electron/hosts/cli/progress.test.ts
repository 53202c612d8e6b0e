import { expect, it, onTestFinished, vi } from 'vitest'
import { progressLines } from './progress'

it('prints a long check’s progress every ten seconds, and no sooner', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const io = { out: vi.fn(), err: vi.fn() }
  const tell = progressLines(io, 'Reading')
  for (let second = 1; second <= 25; second++) {
    vi.advanceTimersByTime(1_000)
    tell(second, 25)
  }
  expect(io.err.mock.calls.flat()).toEqual(['Reading: 40 %', 'Reading: 80 %'])
  expect(io.out).not.toHaveBeenCalled()
})
