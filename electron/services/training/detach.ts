import type { BulkEntry } from '../../cluster/etcd/bulk'
import type { Connection } from '../../cluster/etcd/model'
import { put, remove, removePrefix } from '../../cluster/etcd/txn'
import { keyspace, restoreEpochKey, type StoredTerminal } from '../../data/keyspace'

const { config, presence, terminal } = keyspace

/**
 * Turns a restored backup into a venue of its own, and adds `entries`. Without the restore epoch, the copy gets a new
 * `houseId` and starts no recovery. The backup's tills count as switched off, and are not awaited. Without the last
 * trusted time, an old backup does not put the date in doubt.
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
  const removed = [remove(restoreEpochKey), remove(config.date.key()), removePrefix(presence.prefix())]
  for (const op of [...removed, ...compared, ...added]) await connection.txn({ compare: [], success: [op] })
}
