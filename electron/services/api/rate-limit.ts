import type { ApiKey } from '#shared/api/api-keys'
import type { Clock } from '../../platform/clock'

const minuteMs = 60_000

export interface Allowance {
  isAllowed: boolean
  limit: number
  remaining: number
  /** Seconds until the count resets. */
  resetSeconds: number
}

/** Counts a call against a key. Each one-minute window starts with the key's first call after the previous window has ended. */
export function createRateLimit(clock: Pick<Clock, 'monotonic'>) {
  const minutes = new Map<string, { endsAt: number; calls: number }>()
  return ({ keyId, perMinute: limit }: Pick<ApiKey, 'keyId' | 'perMinute'>): Allowance => {
    const now = clock.monotonic()
    const known = minutes.get(keyId)
    const minute = known && known.endsAt > now ? known : { endsAt: now + minuteMs, calls: 0 }
    minutes.set(keyId, minute)
    minute.calls++
    return {
      isAllowed: minute.calls <= limit,
      limit,
      remaining: Math.max(0, limit - minute.calls),
      resetSeconds: Math.ceil((minute.endsAt - now) / 1_000 - 1e-6),
    }
  }
}
