import type { GoodsLine, Order } from '../orders/order'
import { goodsMinor, leftMinor, taxIn } from '../orders/order-rules'
import { countsAsRevenue, stateOf } from '../orders/order-states'
import { sum } from '../orders/worth'

/** How many articles a venue lists, how many pieces one order has, and how many of them are gift cards. */
export const goodsLimits = { articles: 30, pieces: 200, gifts: 20 }

/** The goods that no step has taken back; none for a released or voided order. */
export const keptGoods = (order: Pick<Order, 'status' | 'goods'>): GoodsLine[] =>
  stateOf(order).keepsPlacesAs === 'none' ? [] : (order.goods ?? []).filter(line => !line.returnedIn)

/** Those of them that somebody takes home. */
export const goodsToHandOut = (order: Pick<Order, 'status' | 'goods'>): GoodsLine[] =>
  keptGoods(order).filter(({ kind }) => kind !== 'donation')

/** What an order gives to the house: its donations, and the refunds that its guest has left. */
export const donatedMinor = (order: Pick<Order, 'status' | 'goods' | 'refunds'>): number =>
  goodsMinor(keptGoods(order).filter(({ kind }) => kind === 'donation')) + leftAsDonationMinor(order)

export const leftAsDonationMinor = ({ refunds }: Pick<Order, 'refunds'>): number =>
  sum(refunds.map(refund => (refund.method === 'donation' ? refund.amountMinor : 0)))

/** Whether an order has a gift card whose paper the till prints. */
export const hasPrintedGift = (order: Pick<Order, 'status' | 'goods'>): boolean =>
  keptGoods(order).some(({ kind, isPreprinted }) => kind === 'gift' && !isPreprinted)

/** The most that can still go back for tickets: the money that is left, less the price of the goods that are kept. */
export const leftForTicketsMinor = (order: Order): number => leftMinor(order) - goodsMinor(keptGoods(order))

/**
 * The order as far as its tickets go: without its goods, and without the money that went back for goods or as a
 * deposit. Its payments stay as they are.
 */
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

/** One piece of an order's goods that was sold or came back. The amounts are negative for one that came back. */
export interface GoodsFlow {
  kind: 'sale' | 'refund'
  line: GoodsLine
  quantity: 1 | -1
  /** With tax. For an article it is revenue; for a gift card it is a debt of the venue. */
  paidMinor: number
  taxMinor: number
  at: string
  /** The step that took it back; undefined for the sale itself, as for tickets. */
  operationId?: string
}

/**
 * The goods that went into and out of a sold order, oldest first. Each flow carries the change that it makes to the
 * tax on all goods of its rate, so they add up to the receipt's tax.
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

/** Equal articles as one row of a bill. Each gift card has a row of its own. */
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

/** Whether the goods have a donation. */
export const hasDonation = ({
  goods = [],
}: {
  goods?: readonly Pick<GoodsLine, 'kind'>[] | undefined
}): boolean => goods.some(({ kind }) => kind === 'donation')
