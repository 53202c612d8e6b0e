import { Refusal } from '#shared/contract/refusals'
import type { Clock } from '../../platform/clock'

/** Pauses begin after this many wrong passwords in a row. Each further wrong password doubles the pause. */
const freeTries = 5
const firstPauseMs = 5_000
const longestPauseMs = 300_000

/** Throttles password guessing per username, without locking anyone out permanently. */
export function createSignInPauses(clock: Pick<Clock, 'monotonic'>) {
  const failures = new Map<string, { count: number; until: number }>()
  return {
    /** @throws Refusal `SIGN_IN_PAUSED` while this username has to wait. */
    check(username: string): void {
      const retryAfterMs = (failures.get(username)?.until ?? 0) - clock.monotonic()
      if (retryAfterMs > 0) throw new Refusal('SIGN_IN_PAUSED', { retryAfterMs })
    },
    failed(username: string): void {
      const count = (failures.get(username)?.count ?? 0) + 1
      const pauseMs =
        count < freeTries ? 0 : Math.min(longestPauseMs, firstPauseMs * 2 ** (count - freeTries))
      failures.set(username, { count, until: clock.monotonic() + pauseMs })
    },
    succeeded: (username: string) => void failures.delete(username),
  }
}
