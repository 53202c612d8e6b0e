import { setTimeout as pause } from 'node:timers/promises'
import { ClusterFailure, needsMending } from './model'

/**
 * Retries `work` while the cluster does not answer or needs repair.
 * @param options.againMs between two tries
 * @param options.evenRefused also retry after a refusal: permissions may be granted later
 * @throws what `work` throws otherwise, and when `signal` aborts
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
