import type { ClusterAccess } from '../../../cluster/etcd/access/model'
import { keyspace, type StoredTerminal } from '../../../data/keyspace'
import type { Log } from '../../../platform/logging/log'

/** A till's id in its cluster, and its data folder. */
export type KnownTill = Pick<StoredTerminal, 'terminalId' | 'folder' | 'folderId'>

/**
 * Whether a cluster has enrolled this till with this data folder. If so, the cluster is the same venue restored at new
 * addresses, and the till keeps its identity.
 * @throws ClusterFailure
 */
export async function isKnownTo(
  access: ClusterAccess & { namespace: string },
  { terminalId, folder, folderId }: KnownTill,
  log: Log,
): Promise<boolean> {
  // Imported lazily, because the client is slow to load and should not delay the till's startup.
  const { connect } = await import('../../../cluster/etcd/connection')
  const connection = connect({ ...access, seed: terminalId, log })
  try {
    const kv = await connection.get(keyspace.terminal.key(terminalId))
    const known = kv && keyspace.terminal.read(kv)
    return known !== undefined && known.folder === folder && known.folderId === folderId
  } finally {
    connection.close()
  }
}
