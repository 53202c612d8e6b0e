import { allUnder } from '../../cluster/etcd/all-under'
import type { Connection } from '../../cluster/etcd/model'
import { put, unchanged } from '../../cluster/etcd/txn'
import { keyspace, type StoredLostSale } from '../../data/keyspace'
import { nameless, type RetentionCheck } from './nameless'

/** The lost-sale records, of which there are few. Each contains a copy of its order. */
export async function lostSales(connection: Connection) {
  return (await allUnder(connection, keyspace.lost.prefix())).flatMap(kv => {
    const decoded = keyspace.lost.decode(kv.value)
    return decoded.ok && !decoded.readOnly ? [{ kv, lost: decoded.value }] : []
  })
}

/**
 * Removes the customer's details from the settled lost sales that match `fits`. These sales are not in the venue's books,
 * so no address needs to be kept.
 * @returns the number of matching sales
 */
export async function forgetInLostSales(
  connection: Connection,
  { at }: RetentionCheck,
  fits: (lost: StoredLostSale) => boolean,
): Promise<number> {
  const keepingNothing = { at, retention: { invoiceYears: -1 } }
  const named = (await lostSales(connection)).filter(
    ({ lost }) => lost.settled && (lost.buyer ?? lost.customerName ?? isNamed(lost)) && fits(lost),
  )
  for (const { kv, lost } of named) {
    const order = lost.order && { ...nameless(lost.order, keepingNothing), buyer: undefined }
    const text = keyspace.lost.encode({ ...lost, buyer: undefined, customerName: undefined, order })
    await connection.txn({ compare: [unchanged(kv.key, kv.modRevision)], success: [put(kv.key, text)] })
  }
  return named.length
}

const isNamed = ({ order }: StoredLostSale) =>
  order !== undefined && order.erasedAt === undefined && (order.invoice ?? order.customerPhone) !== undefined
