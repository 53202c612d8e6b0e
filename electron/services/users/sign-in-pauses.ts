import { Refusal } from '#shared/contract/refusals'
import type { Clock } from '../../platform/clock'

/** Pauses begin after this many wrong passwords in a row. Each further wrong password doubles the pause. */
const freeTries = 5
const firstPauseMs = 5_000
const longestPauseMs = 300_000
/** A count starts again this long after its first failure, so that a shared address is not slowed for ever. */
const countForMs = 3_600_000
const namesAtMost = 50_000

/** Throttles password guessing per username, without locking anyone out permanently. */
export function createSignInPauses(clock: Pick<Clock, 'monotonic'>) {
  /** The oldest count first. */
  const failures = new Map<string, { count: number; until: number; endsAt: number }>()
  return {
    /** @throws Refusal `SIGN_IN_PAUSED` while this username has to wait. */
    check(username: string): void {
      const retryAfterMs = (failures.get(username)?.until ?? 0) - clock.monotonic()
      if (retryAfterMs > 0) throw new Refusal('SIGN_IN_PAUSED', { retryAfterMs })
    },
    failed(username: string): void {
      const now = clock.monotonic()
      for (const [oldest, { endsAt }] of failures) {
        if (endsAt > now && failures.size <= namesAtMost) break
        failures.delete(oldest)
      }
      const { count: before = 0, endsAt = now + countForMs } = failures.get(username) ?? {}
      const count = before + 1
      const pauseMs =
        count < freeTries ? 0 : Math.min(longestPauseMs, firstPauseMs * 2 ** (count - freeTries))
      failures.set(username, { count, until: now + pauseMs, endsAt })
    },
    succeeded: (username: string) => void failures.delete(username),
  }
}
