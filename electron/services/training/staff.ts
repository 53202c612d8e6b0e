import { mayCall } from '#shared/users/roles'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { ReplicaState } from '../../data/replica'
import type { Uses } from '../../terminal/uses'

/** Adds a trainee and the venue's supervisors to the training copy. They get the practice PIN and no password. */
export async function admitTrainee(
  { connection, replica }: Uses<'connection' | 'replica'>,
  staff: ReplicaState['staff'],
  { trainee, pinHash }: { trainee: string; pinHash: string },
): Promise<void> {
  for (const { username, name, role, state } of staff.values()) {
    if (username !== trainee && !mayCall('manager', role)) continue
    const user = keyspace.user.encode({ username, name, role, state, pinHash })
    const { revision } = await connection.txn({
      compare: [],
      success: [put(keyspace.user.key(username), user)],
    })
    await replica.reached(revision)
  }
}
