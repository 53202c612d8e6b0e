import { setTimeout as pause } from 'node:timers/promises'
import { ClusterFailure, needsMending } from './model'

/**
 * Retries `work` while the cluster is unreachable or needs repair.
 * @param options.againMs the delay between attempts
 * @param options.evenRefused also retry after a rejection, because permissions may be granted later
 * @throws any other error from `work`, or when `signal` aborts
 */
export async function untilAnswered<T>(
  work: () => Promise<T>,
  options: {
    signal: AbortSignal
    againMs?: number
    evenRefused?: boolean
    onWait?(why: ClusterFailure): void
  },
): Promise<T> {
  const { signal, againMs = 500, evenRefused = false, onWait } = options
  for (;;) {
    try {
      return await work()
    } catch (error) {
      const mayPass = error instanceof ClusterFailure && error.reason !== 'closed'
      const isNo = mayPass && error.kind === 'refused' && !needsMending(error)
      if (!mayPass || (isNo && !evenRefused) || signal.aborted) throw error
      onWait?.(error)
      await pause(againMs, undefined, { signal })
    }
  }
}
