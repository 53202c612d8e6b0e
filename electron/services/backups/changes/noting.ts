import type { Connection, KeyWrite, Txn } from '../../../cluster/etcd/model'
import { fits, put, writesIn } from '../../../cluster/etcd/txn'
import { keyspace, type RestoreEpoch } from '../../../data/keyspace'
import { comesBack } from './change'

const { audit, importRun, stamp } = keyspace
const marks = [audit, importRun, stamp].map(kind => kind.prefix())
export const stamping = put(stamp.key('house'), stamp.encode({}))

/** Whether writing this key marks a transaction as the application's own. */
export const isOurMark = (key: string): boolean => marks.some(prefix => key.startsWith(prefix))

/** Adds a stamp to a transaction that makes a persistent change and has no other mark. */
function stamped(txn: Txn): Txn {
  const writes = writesIn(txn.success)
  const isMarked = writes.some(({ op, key }) => op === 'put' && isOurMark(key))
  // Without an audit record, a transaction on a basket only holds or releases places.
  const isOfBasket = writes.some(({ key }) => key.startsWith(keyspace.basket.prefix()))
  if (isMarked || isOfBasket || writes.every(({ key }) => comesBack(key) === 'never')) return txn
  const longer = { ...txn, success: [...txn.success, stamping] }
  return fits(longer) ? longer : txn
}

/**
 * Wraps a connection so that `note` is called for each committed transaction. etcd's response includes the previous
 * values, so no extra request is needed.
 * @param restoreEpochNow returns undefined while the venue keeps no change journal
 */
export function noting(
  connection: Connection,
  restoreEpochNow: () => RestoreEpoch | undefined,
  note: (restoreEpoch: RestoreEpoch, revision: number, written: readonly KeyWrite[]) => void,
): Connection {
  const txn: Connection['txn'] = async (wanted, options) => {
    const restoreEpoch = restoreEpochNow()
    if (!restoreEpoch) return connection.txn(wanted, options)
    const { written = [], ...result } = await connection.txn(stamped(wanted), {
      ...options,
      withFormer: true,
    })
    note(restoreEpoch, result.revision, written)
    return result.succeeded ? { ...result, results: result.results.slice(0, wanted.success.length) } : result
  }
  return Object.create(connection, { txn: { value: txn } })
}
