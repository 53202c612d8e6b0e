import { put } from '../cluster/txn'
import { keyspace } from '../keyspace'
import type { HouseOfTest } from './house-for-each-test'

/** Reads a test's seats, and writes and reads its gift cards, past the terminals. */
export const storedIn = (house: HouseOfTest) => ({
  stateOf: async (slot: number) => (await house.claimOf(slot))?.state ?? 'free',
  async openGift(code: string, balanceMinor: number) {
    const text = keyspace.gift.encode({ balanceMinor, issuedMinor: balanceMinor, currency: 'EUR' })
    await house.keys.txn({ compare: [], success: [put(keyspace.gift.key(code), text)] })
  },
  async giftBalance(code: string) {
    const kv = await house.keys.get(keyspace.gift.key(code))
    return kv && keyspace.gift.read(kv).balanceMinor
  },
})
