import { put } from '../../electron/cluster/etcd/txn/index'
import { keyspace } from '../../electron/data/keyspace/index'
import { connectTo } from './cluster'
import type { TillDriver } from './till'

/** Stores a €25 gift card. @returns the connection, which the caller must close */
export async function giveGiftCard(till: TillDriver, code = 'GIFT-25') {
  const keys = connectTo(till.endpoints)
  const gift = { balanceMinor: 25_00, issuedMinor: 25_00, currency: 'EUR' }
  await keys.txn({
    compare: [],
    success: [put(keyspace.gift.key(code), keyspace.gift.encode(gift))],
  })
  return keys
}
