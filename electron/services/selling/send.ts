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

/** Between two tries of the same message; the connection has already waited for its deadline. */
const pauseMs = 100

/**
 * Sends the same transaction until it is answered, for at most `forMs`. Every unanswered copy may still be carried out,
 * so `onUnanswered` is called for each. A full cluster always gives the same answer, so it gets no retry.
 * @throws ClusterFailure `outcome-unknown`, that of the first copy, when no copy was answered in time; any other kind only
 * when no copy is left without an answer.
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
 * Resolves to undefined if a full cluster has answered the first copy. It may have applied it all the same, but nothing is in
 * flight, so a read shows the outcome.
 * @param isInDoubt a copy of an earlier try may still arrive, so that a read would prove nothing
 */
export const unlessFull = (
  sent: Promise<TxnResult>,
  isOutcomeUnknown: boolean,
): Promise<TxnResult | undefined> =>
  sent.catch((error: unknown) => {
    if (!isOutcomeUnknown && isFull(error)) return undefined
    throw error
  })
