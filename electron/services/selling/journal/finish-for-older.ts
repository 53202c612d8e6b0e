import type { Connection } from '../../../cluster/etcd/model'
import { packed } from '../../../cluster/etcd/txn'
import { keyspace, type StoredLostSale } from '../../../data/keyspace'
import type { Replica } from '../../../data/replica'
import { freeingTxn, keepingTxn } from '../lost-places'

/**
 * Terminals of release 0.1.0 list lost sales without blocking their places, and do not free the places after a
 * decision. Any newer terminal that sees such a record finishes the job; the first one wins.
 */
export async function finishForOlder(connection: Connection, replica: Replica): Promise<void> {
  for (const [key, shown] of replica.state.lostSales) {
    const kv = isUnfinished(shown) ? await connection.get(key) : undefined
    const lost = kv && keyspace.lost.edit(kv)
    if (!lost || !isUnfinished(lost)) continue
    await connection.txn(
      lost.settled ? packed(await freeingTxn(connection, kv, lost)) : keepingTxn(replica.state, lost, kv, []),
    )
  }
}

const isUnfinished = ({ settled, keepsPlaces, order }: StoredLostSale) =>
  settled ? keepsPlaces : order && !keepsPlaces
