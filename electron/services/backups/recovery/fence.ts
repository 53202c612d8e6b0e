import { ClusterFailure, type Connection } from '../../../cluster/model'
import { fits, unchanged } from '../../../cluster/txn'
import { eraKey } from '../../../keyspace'
import type { Reading } from './era'

export class EraChanged extends ClusterFailure {
  constructor() {
    super('unavailable', 'The era has changed', 'recovering')
  }
}

/**
 * The same connection, but its transactions throw `EraChanged` once the era's key is no longer as it was read. So a
 * replay that a second restore overtakes neither judges a change by the new cluster, nor writes into it.
 */
export function fenced(connection: Connection, { modRevision }: Reading): Connection {
  async function requireEra(): Promise<void> {
    if ((await connection.get(eraKey))?.modRevision !== modRevision) throw new EraChanged()
  }
  const txn: Connection['txn'] = async (wanted, options) => {
    const longer = { ...wanted, compare: [...wanted.compare, unchanged(eraKey, modRevision)] }
    const hasRoom = fits(longer)
    if (!hasRoom) await requireEra()
    const result = await connection.txn(hasRoom ? longer : wanted, options)
    if (!result.succeeded) await requireEra()
    return result
  }
  return Object.create(connection, { txn: { value: txn } })
}
