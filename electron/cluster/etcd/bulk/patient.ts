import { ExponentialBackoff, handleWhen, retry } from 'cockatiel'
import { ClusterFailure, type Connection, type Txn, type TxnResult } from '../model'

/** The connection also waits during each attempt, so this many attempts cover about a minute without a quorum. */
const maxAttempts = 20

/** Bulk transactions are large and eight run concurrently, so they take longer than a sale. */
const deadlineMs = 10_000

/** There is no point in retrying if the store is full or the connection is closed. */
const passes = (error: Error) =>
  error instanceof ClusterFailure &&
  error.kind !== 'refused' &&
  error.reason !== 'no-space' &&
  error.reason !== 'closed'

const again = retry(handleWhen(passes), {
  maxAttempts,
  backoff: new ExponentialBackoff({ initialDelay: 100, maxDelay: 2_000 }),
})

/**
 * Retries `txn` until it gets a response. Use this only for a transaction whose comparisons fail once it has been
 * applied, so that it takes effect at most once. Note that `succeeded: false` can mean that an earlier attempt succeeded.
 */
export function sendUntilAnswered(connection: Connection, txn: Txn): Promise<TxnResult> {
  return again.execute(() => connection.txn(txn, { deadlineMs }))
}
