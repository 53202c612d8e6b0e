import type { GoodsLine, Order } from '../orders/order'
import { goodsMinor, leftMinor } from '../orders/order-rules'
import { stateOf } from '../orders/order-states'
import { sum } from '../orders/worth'

/** The limits on merchandise items in a venue's list, items in one order, and gift cards in one order. */
export const goodsLimits = { articles: 30, pieces: 200, gifts: 20 }

/** The goods that have not been returned; none for a released or voided order. */
export const keptGoods = (order: Pick<Order, 'status' | 'goods'>): GoodsLine[] =>
  stateOf(order).keepsPlacesAs === 'none' ? [] : (order.goods ?? []).filter(line => !line.returnedIn)

/** The goods that have not been returned and are physically handed to the customer. */
export const goodsToHandOut = (order: Pick<Order, 'status' | 'goods'>): GoodsLine[] =>
  keptGoods(order).filter(({ kind }) => kind !== 'donation')

/** An order's total donation to the venue, including any refunds that the customer donated. */
export const donatedMinor = (order: Pick<Order, 'status' | 'goods' | 'refunds'>): number =>
  goodsMinor(keptGoods(order).filter(({ kind }) => kind === 'donation')) + leftAsDonationMinor(order)

export const leftAsDonationMinor = ({ refunds }: Pick<Order, 'refunds'>): number =>
  sum(refunds.map(refund => (refund.method === 'donation' ? refund.amountMinor : 0)))

/** Whether an order has a gift card that the till prints. */
export const hasPrintedGift = (order: Pick<Order, 'status' | 'goods'>): boolean =>
  keptGoods(order).some(({ kind, isPreprinted }) => kind === 'gift' && !isPreprinted)

/** The most that can still be refunded for tickets: the unrefunded money minus the price of the goods not returned. */
export const leftForTicketsMinor = (order: Order): number => leftMinor(order) - goodsMinor(keptGoods(order))

/** Groups identical merchandise items into one row of a bill. Each gift card gets its own row. */
export function goodsRows<Line extends Pick<GoodsLine, 'articleId' | 'code' | 'priceMinor' | 'returnedIn'>>(
  goods: readonly Line[],
): { line: Line; count: number; sumMinor: number }[] {
  const rows = new Map<string, { line: Line; count: number; sumMinor: number }>()
  for (const line of goods) {
    const key = JSON.stringify([line.articleId, line.code, line.priceMinor])
    const count = (rows.get(key)?.count ?? 0) + 1
    rows.set(key, { line, count, sumMinor: count * line.priceMinor })
  }
  return [...rows.values()]
}

/** Whether the goods include a donation. */
export const hasDonation = ({
  goods = [],
}: {
  goods?: readonly Pick<GoodsLine, 'kind'>[] | undefined
}): boolean => goods.some(({ kind }) => kind === 'donation')
