import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'

/** Enrols a till the way releases before 0.9.0 did. @returns the till's key */
export async function enrolOlderTill(keys: Connection, terminalId = 'T09'): Promise<string> {
  const key = keyspace.terminal.key(terminalId)
  const older = { terminalId, name: 'Foyer', enrolledAt: new Date().toISOString(), folder: '' }
  await keys.txn({ compare: [], success: [put(key, keyspace.terminal.encode(older))] })
  return key
}
