import { keptGoods } from '#shared/codes/goods'
import type { Order } from '#shared/orders/order'
import { hasValidTickets } from '#shared/orders/order-states'
import type { StoredGift } from '../../codes'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

/** The text of a gift card, or of a header slip, which has the same layout. */
export interface GiftCardDocument {
  venue: DocumentVenue
  title: string
  /** Printed in the largest type. */
  amount: string
  /** The redemption code, for scanning or typing. */
  code: string
  /** A card that is printed without its order shows its expiry date here. */
  orderNumber: string
  issued: string
  note: string
}

/** The indexes in `order.goods` of the paid, unreturned gift cards that the till must print. */
export function giftsOf(order: Order): number[] {
  const kept = hasValidTickets(order) ? keptGoods(order) : []
  return (order.goods ?? []).flatMap((line, n) =>
    line.kind === 'gift' && !line.isPreprinted && kept.includes(line) ? [n] : [],
  )
}

/** The gift cards issued for some of the order's refunds. Each card's position is -1 minus its refund's index. */
export const creditsOf = (order: Order, among = order.refunds): number[] =>
  among.flatMap(refund => (refund.newGiftMinor ? [-1 - order.refunds.indexOf(refund)] : []))

export const allGiftsOf = (order: Order): number[] => [...giftsOf(order), ...creditsOf(order)]

/** A card with its current balance, such as the replacement for a blocked card. */
export function balancePaper(
  code: string,
  gift: StoredGift,
  venue: DocumentVenue,
  now: string,
): GiftCardDocument {
  const { text, methodWords, formatMoney, shortDate } = wordingOf(venue)
  // `until` is the first instant at which the card is no longer valid.
  const lastValid = gift.until && new Date(Date.parse(gift.until) - 1).toISOString()
  return {
    venue,
    title: methodWords.gift,
    amount: formatMoney(gift.balanceMinor, gift.currency),
    code,
    orderNumber: lastValid ? text.validUntil(shortDate(lastValid)) : text.noExpiry,
    issued: `${text.issued} ${shortDate(now)}`,
    note: text.giftNote,
  }
}

/** @param position one of `allGiftsOf(order)` */
export function giftPaper(order: Order, position: number, venue: DocumentVenue): GiftCardDocument {
  const { text, methodWords, formatMoney, shortDate } = wordingOf(venue)
  const credit = order.refunds[-1 - position]
  const { code = credit?.reference ?? '', priceMinor = credit?.newGiftMinor ?? 0 } =
    order.goods?.[position] ?? {}
  return {
    venue,
    title: methodWords.gift,
    amount: formatMoney(priceMinor, order.currency),
    code,
    orderNumber: order.number,
    issued: `${text.issued} ${shortDate(credit?.at ?? order.settledAt ?? order.startedAt)}`,
    note: text.giftNote,
  }
}
