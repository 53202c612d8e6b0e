import { put } from '../../cluster/etcd/txn'
import { keyspace } from '../../data/keyspace'
import type { VenueOfTest } from './venue-for-each-test'

/** Reads a test's seats, and reads and writes its gift cards, bypassing the terminals. */
export const storedIn = (venue: VenueOfTest) => ({
  stateOf: async (slot: number) => (await venue.claimOf(slot))?.state ?? 'free',
  async openGift(code: string, balanceMinor: number) {
    const text = keyspace.gift.encode({ balanceMinor, issuedMinor: balanceMinor, currency: 'EUR' })
    await venue.keys.txn({ compare: [], success: [put(keyspace.gift.key(code), text)] })
  },
  async giftBalance(code: string) {
    const kv = await venue.keys.get(keyspace.gift.key(code))
    return kv && keyspace.gift.read(kv).balanceMinor
  },
})
