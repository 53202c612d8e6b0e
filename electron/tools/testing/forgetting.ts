import type { Connection, KeyValue } from '../../cluster/etcd/model'
import { packed, put, removePrefix } from '../../cluster/etcd/txn'

/**
 * Simulates a cluster whose nodes restart with older data.
 * @returns a function that undoes every write made to these keys after this call, and deletes the leased keys
 */
export async function forgetfulFromNow(keys: Connection): Promise<() => Promise<void>> {
  const kept: KeyValue[] = []
  for await (const { kvs } of keys.pages('')) kept.push(...kvs.filter(({ leaseId }) => leaseId === undefined))
  return async () => {
    await keys.txn({ compare: [], success: [removePrefix('')] })
    await keys.txn(packed({ compare: [], success: kept.map(({ key, value }) => put(key, value)) }))
  }
}
