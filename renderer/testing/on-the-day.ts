import { beforeEach, vi } from 'vitest'

/** Sets the clock for each test in the calling file, because dates include the year only when they are far from today. */
export function onTheDay(day: string): void {
  beforeEach(() => {
    vi.setSystemTime(day)
    return () => void vi.useRealTimers()
  })
}
