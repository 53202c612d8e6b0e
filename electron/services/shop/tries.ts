import { Refusal } from '#shared/contract/refusals'
import type { Clock } from '../../platform/clock'

const namesAtMost = 50_000

/** Allows each name, such as a network address, `atMost` tries in a period. The counts expire, and their number is bounded. */
export function createTries(clock: Pick<Clock, 'monotonic'>, atMost: number, periodMs: number) {
  /** The oldest first. */
  const periods = new Map<string, { tries: number; endsMs: number }>()
  return {
    /** Counts a try. @returns a function that takes it back @throws Refusal `TOO_MANY_TRIES` */
    take(name: string): () => void {
      const nowMs = clock.monotonic()
      for (const [oldest, { endsMs }] of periods) {
        if (endsMs > nowMs && periods.size < namesAtMost) break
        periods.delete(oldest)
      }
      const period = periods.get(name) ?? { tries: 0, endsMs: nowMs + periodMs }
      periods.set(name, period)
      if (period.tries >= atMost)
        throw new Refusal('TOO_MANY_TRIES', { retryAfterMs: Math.ceil(period.endsMs - nowMs) })
      period.tries++
      return () => void period.tries--
    },
  }
}
