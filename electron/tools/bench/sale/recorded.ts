import type { Connection, Txn } from '../../../cluster/etcd/model'
import { sharedNow } from '../clock'

export interface SentTransaction {
  txn: Txn
  /** When the transaction was passed to the connection. */
  at: number
}

/** A connection that records its successful transactions, so that they can be replayed. */
export interface Recorded {
  connection: Connection
  /** Returns the transactions recorded since the last call. */
  take(): SentTransaction[]
}

export function recorded(connection: Connection): Recorded {
  let carriedOut: SentTransaction[] = []
  return {
    connection: {
      ...connection,
      async txn(txn, options) {
        const at = sharedNow()
        const result = await connection.txn(txn, options)
        if (result.succeeded) carriedOut.push({ txn, at })
        return result
      },
    },
    take() {
      const taken = carriedOut
      carriedOut = []
      return taken
    },
  }
}
