import { keptGoods } from '#shared/codes/goods'
import { Refusal } from '#shared/contract/refusals'
import type { GoodsLine, Order } from '#shared/orders/order'
import { hasValidTickets } from '#shared/orders/order-states'
import type { Connection, KeyValue } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { isReusable, type StoredGift, storedCode } from '../../codes'
import { currentGift } from '../../orders'
import type { Other } from './step-plan'

/*
 * The gift cards that an order sells. Their keys are derived from the order, as its claims are. A card is created with
 * the order, is worth its price while the order is paid, and is cancelled when it is removed from the order.
 */

type GiftLine = Pick<GoodsLine, 'code' | 'priceMinor'>

/** Creates a gift card for a new order. @throws Refusal `CODE_TAKEN` unless the code is new or its card was cancelled */
export async function giftMade(
  connection: Connection,
  { code = '', priceMinor }: GiftLine,
  { orderId, currency, isPaid }: { orderId: string; currency: string; isPaid: boolean },
): Promise<Other> {
  const stored = await storedCode(connection, keyspace.gift, code)
  const key = keyspace.gift.key(stored)
  const kv = await connection.get(key)
  if (kv && (stored !== code || !isReusable(keyspace.gift.edit(kv), currency)))
    throw new Refusal('CODE_TAKEN', { code: stored })
  const unpaid: StoredGift = { balanceMinor: 0, issuedMinor: 0, currency, orderId, state: 'unpaid' }
  return written(key, kv, isPaid ? paid(unpaid, priceMinor) : unpaid)
}

/**
 * The writes to the gift cards that a step pays for or refunds.
 * @param others the step's other writes
 * @throws Refusal `GIFT_SPENT` if a returned card's balance is below its price; `GIFT_TOO_LOW` if a card would pay for
 * itself or receive its own refund
 */
export function giftsChanged(
  connection: Connection,
  before: Order,
  after: Order,
  others: readonly Other[],
): Promise<Other[]> {
  const kept = new Set(keptGoods(after).map(({ code }) => code))
  const wasPaid = hasValidTickets(before)
  const isPaidNow = !wasPaid && hasValidTickets(after)
  const changed = keptGoods(before).filter(({ code }) => code !== undefined && (isPaidNow || !kept.has(code)))
  return Promise.all(
    changed.map(async ({ code = '', priceMinor }) => {
      const { key, kv } = await currentGift(connection, code)
      if (!kv || others.some(other => other.key === key))
        throw new Refusal('GIFT_TOO_LOW', { code, balanceMinor: 0 })
      const gift = keyspace.gift.edit(kv)
      if (isPaidNow) return written(key, kv, paid(gift, priceMinor))
      const balanceMinor = gift.balanceMinor - gift.issuedMinor
      if (balanceMinor < 0) throw new Refusal('GIFT_SPENT', { code })
      return written(key, kv, { ...gift, balanceMinor, issuedMinor: 0, state: 'cancelled' })
    }),
  )
}

const paid = ({ state: _unpaid, ...gift }: StoredGift, priceMinor: number): StoredGift => ({
  ...gift,
  balanceMinor: gift.balanceMinor + priceMinor,
  issuedMinor: priceMinor,
})

const written = (key: string, kv: KeyValue | undefined, gift: StoredGift): Other => ({
  key,
  modRevision: kv?.modRevision ?? 0,
  ops: [put(key, keyspace.gift.encode(gift))],
})
