import { ClusterFailure, type Connection, type Op, type Txn } from '../cluster/model'
import { keyspace, levels, releaseLevel, type StoredPresence, versionOf } from '../keyspace'
import { houseLevel, type Replica, type ReplicaState } from '../replica'

/** The house's level as the cluster has it now. */
export async function readLevel(connection: Connection): Promise<number> {
  const kv = await connection.get(keyspace.config.level.key())
  const decoded = kv && keyspace.config.level.decode(kv.value)
  return decoded?.ok ? decoded.value.level : levels.first
}

/** The ids of the running tills that do not know this level. */
export const olderTills = (
  presences: Iterable<readonly [string, Pick<StoredPresence, 'level'>]>,
  wanted = releaseLevel,
): string[] =>
  [...presences]
    .flatMap(([terminalId, { level = levels.first }]) => (level < wanted ? terminalId : []))
    .sort()

/** The level that all tills have known from their first day. Raising the house so far stops none of them. */
export const nativeLevel = ({ terminals }: Pick<ReplicaState, 'terminals'>): number =>
  Math.min(releaseLevel, ...[...terminals.values()].map(({ firstLevel = levels.first }) => firstLevel))

/** Whether the house is at this level, or rises to it by itself when it first needs it. */
export const reaches = (state: ReplicaState, level: number): boolean =>
  Math.max(houseLevel(state), nativeLevel(state)) >= level

/** The same as the cluster has it now, for a command, which has no replica. */
export async function reachesNow(connection: Connection, level: number): Promise<boolean> {
  const terminals: ReplicaState['terminals'] = new Map()
  for await (const { kvs } of connection.pages(keyspace.terminal.prefix()))
    for (const kv of kvs) terminals.set(kv.key, keyspace.terminal.read(kv))
  return Math.max(await readLevel(connection), nativeLevel({ terminals })) >= level
}

/**
 * The same connection, but it sends no value above the house's level, and no transaction at all once the house is above
 * this release. So a till that was cut off while the house was raised holds no seat and writes no tombstone when it is
 * back.
 */
export function withinLevel(connection: Connection, replica: Replica): Connection {
  const txn: Connection['txn'] = async (sent, options) => {
    const level = houseLevel(replica.state)
    if (level > releaseLevel)
      throw new ClusterFailure('refused', `The house is at level ${level}`, 'house-newer')
    if (isAbove(sent, level))
      throw new ClusterFailure('refused', `The house is at level ${level}`, 'house-older')
    return connection.txn(sent, options)
  }
  return Object.create(connection, { txn: { value: txn } })
}

/** Whether this failure, or its cause, is that `withinLevel` did not send a value. */
export const isAboveLevel = (failure: unknown): boolean =>
  failure instanceof ClusterFailure
    ? failure.reason === 'house-older'
    : failure instanceof Error && isAboveLevel(failure.cause)

/** The step that raises the house writes these at the new level. */
const rising = [keyspace.terminal.prefix(), keyspace.ledger.prefix()]

function isAbove({ success, failure = [] }: Txn, level: number): boolean {
  const writesAbove = (op: Op) =>
    op.op === 'txn'
      ? isAbove(op.txn, level)
      : op.op === 'put' && versionOf(op.value) > level && !rising.some(prefix => op.key.startsWith(prefix))
  return success.some(writesAbove) || failure.some(writesAbove)
}
