import { setTimeout as pause } from 'node:timers/promises'
import {
  ClusterFailure,
  type Connection,
  isFull,
  needsMending,
  type Txn,
  type TxnResult,
} from '../../cluster/etcd/model'
import type { Clock } from '../../platform/clock'
import { isUnanswered } from '../../terminal/refusing'

/** The pause before resending a message; the connection has already waited for its deadline. */
const pauseMs = 100

/**
 * Resends the same transaction until it is answered, for at most `forMs`. Every unanswered copy may still be applied, so
 * `onUnanswered` is called for each. There is no retry if the cluster is out of space, since the response would be the
 * same.
 * @throws ClusterFailure the first copy's `outcome-unknown` if no copy was answered in time. Other kinds are thrown only
 * if every copy was answered.
 */
export async function sendUntilAnswered(
  connection: Connection,
  clock: Clock,
  txn: Txn,
  forMs: number,
  onUnanswered: (failure: ClusterFailure) => void = () => {},
): Promise<TxnResult> {
  const giveUpAt = clock.monotonic() + forMs
  let unanswered: ClusterFailure | undefined
  for (;;) {
    try {
      return await connection.txn(txn)
    } catch (error) {
      if (isUnanswered(error)) {
        unanswered ??= error
        onUnanswered(error)
      }
      if (!unanswered || !(error instanceof ClusterFailure)) throw error
      if (clock.monotonic() >= giveUpAt || needsMending(error)) throw unanswered
      await pause(pauseMs)
    }
  }
}

/**
 * Resolves to undefined if the cluster answered the first copy with an out-of-space error. The transaction may still have
 * been applied, but nothing is in flight, so a read shows the outcome.
 * @param isOutcomeUnknown whether an earlier attempt may still arrive, in which case a read would prove nothing
 */
export const unlessFull = (
  sent: Promise<TxnResult>,
  isOutcomeUnknown: boolean,
): Promise<TxnResult | undefined> =>
  sent.catch((error: unknown) => {
    if (!isOutcomeUnknown && isFull(error)) return undefined
    throw error
  })
