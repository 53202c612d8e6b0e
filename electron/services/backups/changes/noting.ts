import type { Connection, Txn, KeyWrite } from '../../../cluster/etcd/model'
import { fits, put, writesIn } from '../../../cluster/etcd/txn'
import { keyspace, type RestoreEpoch } from '../../../data/keyspace'
import { comesBack } from './change'

const { audit, importRun, stamp } = keyspace
const marks = [audit, importRun, stamp].map(kind => kind.prefix())
export const stamping = put(stamp.key('house'), stamp.encode({}))

/** Whether a transaction that puts this key is the application's. */
export const isOurMark = (key: string): boolean => marks.some(prefix => key.startsWith(prefix))

/** The same transaction with a stamp, if it changes something lasting and has no other mark. */
function stamped(txn: Txn): Txn {
  const writes = writesIn(txn.success)
  const isMarked = writes.some(({ op, key }) => op === 'put' && isOurMark(key))
  // Without an audit record, a transaction on a basket only holds or frees places.
  const isOfBasket = writes.some(({ key }) => key.startsWith(keyspace.basket.prefix()))
  if (isMarked || isOfBasket || writes.every(({ key }) => comesBack(key) === 'never')) return txn
  const longer = { ...txn, success: [...txn.success, stamping] }
  return fits(longer) ? longer : txn
}

/**
 * The same connection, but it tells `note` of each confirmed transaction. etcd's answer has the former values, so that
 * takes no further request.
 * @param eraNow undefined while the venue keeps no journal of changes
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
