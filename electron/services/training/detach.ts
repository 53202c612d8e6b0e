import type { BulkEntry } from '../../cluster/etcd/bulk'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove, removePrefix } from '../../cluster/etcd/txn'
import { keyspace, restoreEpochKey, type StoredTerminal } from '../../data/keyspace'

const { presence, terminal } = keyspace

/**
 * Turns a restored backup into a venue of its own, and adds `entries`. Without the restore epoch, the copy gets a new
 * `houseId` and starts no recovery. The backup's tills count as switched off, and are not awaited.
 */
export async function detachFromVenue(
  connection: Connection,
  tills: readonly StoredTerminal[],
  entries: readonly BulkEntry[],
): Promise<void> {
  const { clusterId } = await connection.range(restoreEpochKey, `${restoreEpochKey}\0`)
  const compared = tills
    .filter(till => till.comparedWith !== undefined)
    .map(till => put(terminal.key(till.terminalId), terminal.encode({ ...till, comparedWith: clusterId })))
  const added = entries.map(({ key, value }) => put(key, value))
  for (const op of [remove(restoreEpochKey), removePrefix(presence.prefix()), ...compared, ...added])
    await connection.txn({ compare: [], success: [op] })
}
