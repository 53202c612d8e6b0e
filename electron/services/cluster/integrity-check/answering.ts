import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { type Replica, takenIn, unloadedUntil } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'

/**
 * Answers every proof with what this terminal shows at the revision of the question. A late answer fails, because the
 * question's lease has ended.
 * @returns a function that stops answering
 */
export function answerIntegrityChecks(options: {
  connection: Pick<Connection, 'txn'>
  replica: Pick<Replica, 'onChange' | 'state'>
  terminalId: string
  log: Log
}): () => void {
  const { connection, replica, terminalId, log } = options
  return replica.onChange(({ integrityChecks }) => {
    for (const [proofId, leaseId] of integrityChecks) {
      // Capture the state now: it may change before the answer is sent.
      const answer = keyspace.shown.encode({
        proofId,
        terminalId,
        taken: takenIn(replica.state),
        unloadedUntil: unloadedUntil(replica.state),
      })
      const success = [put(keyspace.shown.key(proofId, terminalId), answer, { leaseId })]
      connection.txn({ compare: [], success }).catch((error: unknown) => {
        log.warn(
          { 'event.action': 'proof-not-answered', err: error },
          'could not respond to another till’s integrity check',
        )
      })
    }
  })
}
