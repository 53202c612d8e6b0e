import { beforeEach, vi } from 'vitest'

/** Sets the clock for each test of the calling file. A date has its year only when it is far from today. */
export function onTheDay(day: string): void {
  beforeEach(() => {
    vi.setSystemTime(day)
    return () => void vi.useRealTimers()
  })
}
