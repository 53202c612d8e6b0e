import { Refusal } from '#shared/contract/refusals'
import { ClusterFailure, type Connection } from '../../../cluster/etcd/model'
import { writesIn } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { locksIn, type Replica } from '../../../data/replica'

/**
 * Wraps a connection so that it rejects any transaction that writes a locked key. This way, no service can forget to
 * check a lock.
 */
export function withLocks(connection: Connection, replica: Replica): Connection {
  const txn: Connection['txn'] = async (sent, options) => {
    const locks = locksIn(replica.state)
    const keys = locks.size === 0 ? [] : writesIn(sent.success).map(({ key }) => key)
    const [lock] = keys.flatMap(key => locks.get(key) ?? locks.get(key.slice(0, key.indexOf(':') + 1)) ?? [])
    // The transaction that recovers a lost sale lifts its locks.
    if (!lock || keys.some(key => keyspace.lost.parts(key))) return connection.txn(sent, options)
    const cause = new Refusal('LOCKED_AFTER_RESTORE', { kind: lock.kind })
    throw new ClusterFailure('refused', `A restore has locked this ${lock.kind}`, 'locked', { cause })
  }
  return Object.create(connection, { txn: { value: txn } })
}
