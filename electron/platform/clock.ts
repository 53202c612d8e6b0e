import { uptime } from 'node:os'

/** Time, injected so that tests can control it. */
export interface Clock {
  /** Milliseconds since the epoch. Use for displayed and recorded times. */
  now(): number
  /** Milliseconds on a clock that never jumps. Use for deadlines. */
  monotonic(): number
  /**
   * When the computer started, according to its clock. This changes only when the clock is set, because the uptime
   * includes sleep. A test that advances only `now` therefore lets time pass, and does not make the clock jump.
   */
  bootedAt?(): number
  /** Calls back after `ms` on the monotonic clock. @returns a function that cancels the timer. */
  after(ms: number, callback: () => void): () => void
}

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  bootedAt: () => Date.now() - uptime() * 1_000,
  after(ms, callback) {
    const timer = setTimeout(callback, Math.max(0, ms))
    timer.unref()
    return () => clearTimeout(timer)
  },
}

/** The current time in the keyspace's timestamp format. */
export function instantOf(clock: Pick<Clock, 'now'>): string {
  return new Date(clock.now()).toISOString()
}
