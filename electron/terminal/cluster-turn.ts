import { Refusal } from '#shared/contract/refusals'
import { type KeptLease, keepLease } from '../cluster/etcd/lease'
import { ClusterFailure, type Connection, type KeyValue } from '../cluster/etcd/model'
import { get, put, unchanged, valueAt } from '../cluster/etcd/txn'
import { untilAnswered } from '../cluster/etcd/until-answered'
import { keyspace, type RunningTask } from '../data/keyspace'
import type { Log } from '../platform/logging/log'

/** A till that is unresponsive for this long loses its turn. */
const leaseTtlSeconds = 15
/** The tills in this process that hold the turn. */
const atIt = new WeakSet<Connection>()

/**
 * Acquires the turn, a lock that lets only one till at a time change the cluster. If the cluster is not accepting writes,
 * the task starts without the lock, so that the cluster can still be repaired.
 *
 * After a restore, the turn is acquired again in the restored cluster. A turn stored in the backup expires with its
 * lease.
 * @returns a function that releases the turn
 * @throws Refusal `CLUSTER_BUSY`, with the other till's task and user
 */
export async function takeTurn(
  { connection, log }: { connection: Connection; log: Log },
  task: RunningTask,
): Promise<() => Promise<void>> {
  if (atIt.has(connection)) throw new Refusal('CLUSTER_BUSY', {})
  atIt.add(connection)
  const key = keyspace.task.key('cluster')
  const busy = (held?: KeyValue) => new Refusal('CLUSTER_BUSY', { other: held && keyspace.task.read(held) })
  const over = new AbortController()
  let lease: KeptLease | undefined
  const end = async () => {
    over.abort()
    atIt.delete(connection)
    await lease?.close()
  }
  const take = async () => {
    const held = await connection.get(key)
    // A turn held in our own name must be a leftover, because no other task is running on this till.
    if (held && keyspace.task.read(held).terminalId !== task.terminalId) throw busy(held)
    lease = await keepLease(connection, { ttlSeconds: leaseTtlSeconds, log, onLost: takeAgain })
    const { succeeded, results } = await connection.txn({
      compare: [unchanged(key, held?.modRevision ?? 0)],
      success: [put(key, keyspace.task.encode(task), { leaseId: lease.leaseId })],
      failure: [get(key)],
    })
    if (!succeeded) throw busy(valueAt(results, 0))
    if (over.signal.aborted) await lease.close()
  }
  const warn = (error: unknown) =>
    log.warn(
      { 'event.action': 'turn-not-taken', err: error },
      'could not reserve the cluster for a task; another till may begin one',
    )
  /** The lease may expire while a task is waiting for someone to start a node. */
  const takeAgain = () => {
    if (!over.signal.aborted) untilAnswered(take, { signal: over.signal, againMs: 2_000 }).catch(warn)
  }
  try {
    await take()
  } catch (error) {
    if (!(error instanceof ClusterFailure)) {
      await end()
      throw error
    }
    warn(error)
  }
  return end
}
