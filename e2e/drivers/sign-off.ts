import { keptIn } from '../../electron/cluster/data-folder/index'
import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { tillsNow } from './clock'
import { connectTo } from './cluster'
import type { TillDriver } from './till'

const idOf = ({ dataDir }: TillDriver) =>
  keptIn(dataDir)
    .terminalId.read()
    .catch(() => undefined)

/**
 * Signs off on behalf of a stopped till, in case it was killed or disconnected. Otherwise `remaining` would report it as
 * offline a minute later, in the middle of another test.
 */
export async function signOffFor(ended: TillDriver, remaining: TillDriver): Promise<void> {
  const terminalId = await idOf(ended)
  if (terminalId === undefined || terminalId === (await idOf(remaining))) return
  const keys = connectTo(remaining.endpoints)
  try {
    const beat = { terminalId, folder: '', clock: new Date(tillsNow()).toISOString(), beat: 0 }
    const leaseId = await keys.leases.grant(15)
    const success = [put(keyspace.presence.key(terminalId), keyspace.presence.encode(beat), { leaseId })]
    await keys.txn({ compare: [], success })
    await keys.leases.revoke(leaseId)
  } finally {
    keys.close()
  }
}
