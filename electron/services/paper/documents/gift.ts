import { keptGoods } from '#shared/codes/goods'
import type { Order } from '#shared/orders/order'
import { hasValidTickets } from '#shared/orders/order-states'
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
