const firstDelayMs = 500
const longestDelayMs = 8_000

/** The delay after `tries` failed queries: 0.5 s, doubling up to 8 s. */
export function nextTryInMs(tries: number): number {
  return Math.min(longestDelayMs, firstDelayMs * 2 ** Math.max(0, tries - 1))
}

/** The clock, the delay function and the progress callbacks for retries. */
export interface RetryOptions {
  /** Epoch milliseconds. */
  now: () => number
  /** Waits `ms`, or less if there is a reason to retry immediately. */
  wait: (ms: number) => Promise<void>
  onTry?: () => void
  /** `nextTryAt` is in epoch milliseconds; `failure` is the query's error. */
  onNoAnswer?: (nextTryAt: number, failure: unknown) => void
}

/** Retries `ask` until it resolves. Use it for queries where any answer is definitive but a failure reveals nothing. */
export async function untilAnswered<T>(
  ask: () => Promise<T>,
  { now, wait, onTry, onNoAnswer }: RetryOptions,
): Promise<T> {
  for (let tries = 1; ; tries++) {
    onTry?.()
    try {
      return await ask()
    } catch (failure) {
      const delayMs = nextTryInMs(tries)
      onNoAnswer?.(now() + delayMs, failure)
      await wait(delayMs)
    }
  }
}
