import type { keyspace } from '../../data/keyspace'

export type StoredGift = ReturnType<typeof keyspace.gift.read>

/** Whether a card was cancelled before anything was paid with it. */
export const isBlank = (gift: StoredGift, currency: string): boolean =>
  gift.state === 'cancelled' &&
  gift.issuedMinor === 0 &&
  gift.balanceMinor === 0 &&
  gift.currency === currency

/** Whether its code may be sold or issued again. One that an old system has blocked may be in a stranger's hands. */
export const isReusable = (gift: StoredGift, currency: string): boolean =>
  isBlank(gift, currency) && !gift.brought
