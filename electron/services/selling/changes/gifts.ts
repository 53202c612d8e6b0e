import { Refusal } from '#shared/contract/refusals'
import { sum } from '#shared/orders/worth'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import { hasSurelyEnded, type StoredGift } from '../../codes'
import { currentGift } from '../../orders'
import type { Other } from './step-plan'
import type { CollectionTender } from './tenders'

interface GiftMovement extends Pick<CollectionTender, 'isCredit'> {
  code: string
  /** Negative for spending. */
  byMinor: number
  /** A refund to a card that did not pay for the order. */
  isOtherCard?: boolean
  isRefund?: boolean
  /** The venue takes back credit from a refund, which a block does not prevent. */
  isTakenBack?: boolean
}

/**
 * Builds the gift card balance changes for a step's transaction. Each card's revision is compared, so if two tills spend
 * the same balance, one wins and the other retries.
 * @throws Refusal `GIFT_TOO_LOW` if the card does not exist, is blocked, has not been paid for, is in another currency,
 * or has an insufficient balance
 */
export async function giftMoves(
  connection: Connection,
  moved: readonly GiftMovement[],
  currency: string,
): Promise<Other[]> {
  const read = await Promise.all(
    moved.map(async movement => {
      const card = await currentGift(connection, movement.code)
      return { ...movement, ...card, hasEnded: card.gift && (await hasSurelyEnded(connection, card.gift)) }
    }),
  )
  for (const { code, currentCode, gift, byMinor, isBlocked, isCredit, isOtherCard, isTakenBack } of read)
    if ((isCredit ? gift?.isBlocked : isBlocked) && (isOtherCard || (byMinor < 0 && !isTakenBack)))
      throw new Refusal('GIFT_TOO_LOW', {
        code: isCredit ? currentCode : code,
        balanceMinor: 0,
        reason: 'blocked',
      })
  return read
    .filter(card => card === read.find(({ key }) => key === card.key))
    .map(({ code, key, kv, hasEnded }): Other => {
      const own = read.filter(movement => movement.key === key)
      const byMinor = sum(own.map(movement => movement.byMinor))
      const gift = kv && keyspace.gift.edit(kv)
      const balanceMinor = gift?.currency === currency ? gift.balanceMinor : 0
      // A stranger may have the cancelled card, so credit it only with amounts that were paid from it.
      const isStrangers = balanceMinor === 0 && own.some(movement => movement.isOtherCard)
      const isUnusable =
        gift?.state === 'unpaid' || (gift?.state === 'cancelled' && (byMinor === 0 || isStrangers))
      if (!kv || !gift || gift.currency !== currency || isUnusable || balanceMinor + byMinor < 0)
        throw new Refusal('GIFT_TOO_LOW', {
          code,
          balanceMinor,
          reason: hasEnded ? 'ended' : whyUnusable(gift, currency),
        })
      if (byMinor < 0 && hasEnded) throw new Refusal('GIFT_TOO_LOW', { code, balanceMinor, reason: 'ended' })
      // A refund must not expire with the card it is credited to. If a payment is only being reversed, a future expiry
      // date is kept.
      const after = {
        ...gift,
        ...(byMinor > 0 &&
          (hasEnded || own.some(movement => movement.isRefund)) && {
            until: undefined,
          }),
        balanceMinor: balanceMinor + byMinor,
      }
      return {
        key,
        modRevision: kv.modRevision,
        ops: [put(key, keyspace.gift.encode(after))],
      }
    })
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
export function giftsSpentBy(tenders: readonly CollectionTender[]): GiftMovement[] {
  return tenders.flatMap(tender =>
    tender.method === 'gift' ? [{ ...tender, byMinor: -tender.amountMinor }] : [],
  )
}
