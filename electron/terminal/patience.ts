import { coded } from '#shared/languages/coded'
import { isFull, needsMending } from '../cluster/etcd/model'
import { untilAnswered } from '../cluster/etcd/until-answered'
import type { Log } from '../platform/logging/log'
import type { StatusBoard } from './status'

/** Settles like `promise`, but rejects if `signal` aborts first. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason)
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort, { once: true })
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort))
  })
}

/** How a starting terminal handles a cluster that is unreachable or not accepting writes. */
export interface ClusterRetry {
  untilReached<T>(work: () => Promise<T>): Promise<T>
  untilReachedOrMended(work: () => Promise<void>): Promise<void>
}

/** Waits for the cluster, and shows that it is waiting. Used when someone is watching the terminal start. */
export const patient = (options: { status: StatusBoard; signal: AbortSignal; log: Log }): ClusterRetry => ({
  untilReached: work => untilReached(work, options),
  untilReachedOrMended: work => untilReachedOrMended(work, options),
})

/** Fails the terminal's startup if the cluster fails. The caller restarts the terminal when needed. */
export const impatient: ClusterRetry = { untilReached: work => work(), untilReachedOrMended: work => work() }

/** Retries for as long as the cluster is unreachable, since a till may be switched on before the machines it uses. */
function untilReached<T>(
  work: () => Promise<T>,
  { status, signal }: { status: StatusBoard; signal: AbortSignal },
): Promise<T> {
  const onWait = (why: unknown) => status.starting(coded.start[isFull(why) ? 'full' : 'waiting']())
  return untilAnswered(() => unlessAborted(work(), signal), { signal, onWait })
}

/** The pause between attempts while the cluster needs repair. */
const mendedAgainMs = 500

/**
 * Runs `work` while the terminal starts. If the cluster needs repair first, startup continues and `work` runs after the
 * repair, because an admin can only see and fix the problem on a running till.
 */
function untilReachedOrMended(
  work: () => Promise<void>,
  options: { status: StatusBoard; signal: AbortSignal; log: Log },
): Promise<void> {
  const { signal, log } = options
  const goOn = () =>
    untilAnswered(() => unlessAborted(work(), signal), { signal, againMs: mendedAgainMs, evenRefused: true })
  return untilReached(async () => {
    try {
      await work()
    } catch (error) {
      if (!needsMending(error)) throw error
      log.warn(
        { 'event.action': 'start-waits-for-mending', err: error },
        'the cluster is not accepting writes; unfinished work from the previous run will be resolved when it does',
      )
      goOn().catch((failure: unknown) => {
        if (!signal.aborted)
          log.error(
            { 'event.action': 'left-open', err: failure },
            'could not resolve unfinished work from the previous run; will try again at the next start',
          )
      })
    }
  }, options)
}
