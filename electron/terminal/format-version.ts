import { ClusterFailure, type Connection, type Op, type Txn } from '../cluster/etcd/model'
import {
  formatVersions,
  keyspace,
  releaseFormatVersion,
  type StoredPresence,
  versionOf,
} from '../data/keyspace'
import { type Replica, type ReplicaState, venueFormatVersion } from '../data/replica'

/** Reads the venue's current data format version from the cluster. */
export async function readFormatVersion(connection: Connection): Promise<number> {
  const kv = await connection.get(keyspace.config.level.key())
  const decoded = kv && keyspace.config.level.decode(kv.value)
  return decoded?.ok ? decoded.value.level : formatVersions.first
}

/** The ids of the running tills that do not support this format version. */
export const olderTills = (
  presences: Iterable<readonly [string, Pick<StoredPresence, 'level'>]>,
  wanted = releaseFormatVersion,
): string[] =>
  [...presences]
    .flatMap(([terminalId, { level: formatVersion = formatVersions.first }]) =>
      formatVersion < wanted ? terminalId : [],
    )
    .sort()

/**
 * The highest format version that every till has supported since it was enrolled. Raising the venue to this version
 * cannot lock out any till.
 */
export const nativeFormatVersion = ({ terminals }: Pick<ReplicaState, 'terminals'>): number =>
  Math.min(
    releaseFormatVersion,
    ...[...terminals.values()].map(({ firstLevel = formatVersions.first }) => firstLevel),
  )

/** Whether the venue is at this format version, or will be raised to it automatically when first needed. */
export const reaches = (state: ReplicaState, formatVersion: number): boolean =>
  Math.max(venueFormatVersion(state), nativeFormatVersion(state)) >= formatVersion

/** Like `reaches`, but reads from the cluster. For CLI commands, which have no replica. */
export async function reachesNow(connection: Connection, formatVersion: number): Promise<boolean> {
  const terminals: ReplicaState['terminals'] = new Map()
  for await (const { kvs } of connection.pages(keyspace.terminal.prefix()))
    for (const kv of kvs) terminals.set(kv.key, keyspace.terminal.read(kv))
  return Math.max(await readFormatVersion(connection), nativeFormatVersion({ terminals })) >= formatVersion
}

/**
 * Wraps the connection so that it never sends a value newer than the venue's format version. If the venue's format is
 * newer than this release, it sends no transactions at all. So if the version was raised while a till was disconnected,
 * that till cannot hold a seat or write a tombstone when it reconnects.
 */
export function withinFormatVersion(connection: Connection, replica: Replica): Connection {
  const txn: Connection['txn'] = async (sent, options) => {
    const formatVersion = venueFormatVersion(replica.state)
    if (formatVersion > releaseFormatVersion)
      throw new ClusterFailure(
        'refused',
        `The venue uses data format version ${formatVersion}`,
        'house-newer',
      )
    if (isAbove(sent, formatVersion))
      throw new ClusterFailure(
        'refused',
        `The venue uses data format version ${formatVersion}`,
        'house-older',
      )
    return connection.txn(sent, options)
  }
  return Object.create(connection, { txn: { value: txn } })
}

/** Whether this failure or its cause was thrown by `withinFormatVersion` when it refused to send a value. */
export const needsNewerFormat = (failure: unknown): boolean =>
  failure instanceof ClusterFailure
    ? failure.reason === 'house-older'
    : failure instanceof Error && needsNewerFormat(failure.cause)

/** The step that raises the format version writes these keys at the new version. */
const rising = [keyspace.terminal.prefix(), keyspace.ledger.prefix()]

function isAbove({ success, failure = [] }: Txn, formatVersion: number): boolean {
  const writesAbove = (op: Op) =>
    op.op === 'txn'
      ? isAbove(op.txn, formatVersion)
      : op.op === 'put' &&
        versionOf(op.value) > formatVersion &&
        !rising.some(prefix => op.key.startsWith(prefix))
  return success.some(writesAbove) || failure.some(writesAbove)
}
