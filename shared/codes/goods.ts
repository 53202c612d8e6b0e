import type { GoodsLine, Order } from '../orders/order'
import { goodsMinor, leftMinor, taxIn } from '../orders/order-rules'
import { countsAsRevenue, stateOf } from '../orders/order-states'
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

/** The ticket part of an order, without its goods or any refunds of goods or deposits. Its payments are unchanged. */
export function ticketPartOf(order: Order): Order {
  const { goods } = order
  if (!goods && !order.refunds.some(({ isDeposit }) => isDeposit)) return order
  const forGoods = new Map<string, number>()
  const refunds = order.refunds
    .filter(({ isDeposit }) => !isDeposit)
    .map(refund => {
      const { operationId, amountMinor } = refund
      const leftMinor =
        forGoods.get(operationId) ?? goodsMinor(goods?.filter(line => line.returnedIn === operationId))
      forGoods.set(operationId, Math.max(0, leftMinor - amountMinor))
      return { ...refund, amountMinor: Math.max(0, amountMinor - leftMinor) }
    })
  return { ...order, goods: undefined, totalMinor: order.totalMinor - goodsMinor(goods), refunds }
}

/** The sale or return of one item of an order's goods. The amounts are negative for a return. */
export interface GoodsFlow {
  kind: 'sale' | 'refund'
  line: GoodsLine
  quantity: 1 | -1
  /** Includes tax. This is revenue for merchandise, and a liability for a gift card. */
  paidMinor: number
  taxMinor: number
  at: string
  /** The step that returned the item; undefined for the sale itself, as for tickets. */
  operationId?: string
}

/**
 * The sales and returns of goods in a sold order, oldest first. Each flow's tax is the amount by which it changes the
 * total tax on all goods at that rate. This makes the flows add up to the tax on the receipt.
 */
export function goodsFlowsOf(order: Order): GoodsFlow[] {
  const { goods, steps = [] } = order
  if (!goods || !countsAsRevenue(order)) return []
  const keptByRate = new Map<number, number>()
  const moved = (line: GoodsLine, quantity: 1 | -1) => {
    const rate = line.tax?.basisPoints ?? 0
    const beforeMinor = keptByRate.get(rate) ?? 0
    const afterMinor = beforeMinor + quantity * line.priceMinor
    keptByRate.set(rate, afterMinor)
    const taxMinor = taxIn(afterMinor, rate) - taxIn(beforeMinor, rate)
    return { line, quantity, paidMinor: afterMinor - beforeMinor, taxMinor }
  }
  const soldAt = order.settledAt ?? order.startedAt
  return [
    ...goods.map((line): GoodsFlow => ({ kind: 'sale', ...moved(line, 1), at: soldAt })),
    ...steps.flatMap(({ operationId, at }) =>
      goods
        .filter(line => line.returnedIn === operationId)
        .map((line): GoodsFlow => ({ kind: 'refund', ...moved(line, -1), at, operationId })),
    ),
  ]
}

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
