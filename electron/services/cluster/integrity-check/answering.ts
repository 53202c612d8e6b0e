import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { type Replica, takenIn, unloadedUntil } from '../../../data/replica'
import type { Log } from '../../../platform/logging/log'

/**
 * Responds to every integrity check with this terminal's view at the revision of the request. A late response fails,
 * because the request's lease has expired.
 * @returns a function that stops responding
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
