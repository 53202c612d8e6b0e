import { keyspace, prefixEnd } from '../data/keyspace'
import type { ReplicaState } from '../data/replica'
import type { Uses } from './uses'

/** Waits until the replica has caught up with the cluster's current state. @throws ClusterFailure */
export async function caughtUp({
  connection,
  replica,
}: Uses<'connection' | 'replica'>): Promise<ReplicaState> {
  const key = keyspace.venue.prefix()
  const { revision } = await connection.range(key, prefixEnd(key), { limit: 1 })
  await replica.reached(revision)
  return replica.state
}
