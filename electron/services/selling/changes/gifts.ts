import { hasEnded } from '#shared/codes/gift-end'
import { Refusal } from '#shared/contract/refusals'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { StoredGift } from '../../codes'
import type { Other } from './step-plan'
import type { CollectionTender } from './tenders'

/**
 * Builds the gift card balance changes for a step's transaction. Each card's revision is compared, so if two tills spend
 * the same balance, one wins and the other retries.
 * @param moved the code and amount of each movement in minor units, negative for spending. `isOtherCard` marks a refund
 * to a card that did not pay for the order
 * @throws Refusal `GIFT_TOO_LOW` if the card does not exist, has not been paid for, is in another currency, or has an
 * insufficient balance
 */
export async function giftMoves(
  connection: Connection,
  moved: readonly { code: string; byMinor: number; isOtherCard?: boolean; isRefund?: boolean }[],
  currency: string,
): Promise<Other[]> {
  const byCode = new Map<string, number>()
  for (const { code, byMinor } of moved) byCode.set(code, (byCode.get(code) ?? 0) + byMinor)
  return Promise.all(
    [...byCode].map(async ([code, byMinor]): Promise<Other> => {
      const key = keyspace.gift.key(code)
      const kv = await connection.get(key)
      const gift = kv && keyspace.gift.edit(kv)
      const balanceMinor = gift?.currency === currency ? gift.balanceMinor : 0
      // A stranger may have the cancelled card, so credit it only with amounts that were paid from it.
      const isStrangers =
        balanceMinor === 0 && moved.some(movement => movement.code === code && movement.isOtherCard)
      const isUnusable =
        gift?.state === 'unpaid' || (gift?.state === 'cancelled' && (byMinor === 0 || isStrangers))
      if (!kv || !gift || gift.currency !== currency || isUnusable || balanceMinor + byMinor < 0)
        throw new Refusal('GIFT_TOO_LOW', {
          code,
          balanceMinor,
          reason: gift && hasEnded(gift, Date.now()) ? 'ended' : whyUnusable(gift, currency),
        })
      if (byMinor < 0 && hasEnded(gift, Date.now()))
        throw new Refusal('GIFT_TOO_LOW', { code, balanceMinor, reason: 'ended' })
      // A refund must not expire with the card it is credited to. If a payment is only being reversed, a future expiry
      // date is kept.
      const after = {
        ...gift,
        ...(byMinor > 0 &&
          (hasEnded(gift, Date.now()) ||
            moved.some(movement => movement.code === code && movement.isRefund)) && {
            until: undefined,
          }),
        balanceMinor: balanceMinor + byMinor,
      }
      return {
        key,
        modRevision: kv.modRevision,
        ops: [put(key, keyspace.gift.encode(after))],
      }
    }),
  )
}

function whyUnusable(gift: StoredGift | undefined, currency: string) {
  if (!gift) return 'unknown'
  if (gift.currency !== currency) return 'other-currency'
  if (gift.state === 'unpaid') return 'unpaid'
  return gift.state === 'cancelled' && gift.balanceMinor === 0 ? 'cancelled' : undefined
}

/** The gift card debits for these tenders. */
export function giftsSpent(
  connection: Connection,
  tenders: readonly CollectionTender[],
  currency: string,
): Promise<Other[]> {
  return giftMoves(connection, giftsSpentBy(tenders), currency)
}

/** The amounts that the tenders deduct from gift cards, as negative movements. */
export function giftsSpentBy(tenders: readonly CollectionTender[]): { code: string; byMinor: number }[] {
  return tenders.flatMap(tender =>
    tender.method === 'gift' ? [{ code: tender.code, byMinor: -tender.amountMinor }] : [],
  )
}
