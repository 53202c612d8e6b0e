import type { keyspace } from '../../keyspace'

export type StoredGift = ReturnType<typeof keyspace.gift.read>

/** Whether a card was cancelled before anything was paid with it, so that its code may be sold or issued again. */
export const isBlank = (gift: StoredGift, currency: string): boolean =>
  gift.state === 'cancelled' &&
  gift.issuedMinor === 0 &&
  gift.balanceMinor === 0 &&
  gift.currency === currency
