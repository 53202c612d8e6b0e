import { depositFlowsOf } from '#shared/domain/deposits'
import { goodsFlowsOf } from '#shared/domain/goods'
import type { Order } from '#shared/domain/order'
import type { DepositRow, GoodsRow } from '../schema/books'
import { type MomentOf, momentIn, sellerOf, shiftOf, stepOf, tillOf } from './occasions'

/** The articles and gift cards that an order sold or took back. */
export const soldGoodsRows = (order: Order, momentOf: MomentOf): GoodsRow[] =>
  goodsFlowsOf(order).map(({ line, quantity, paidMinor, taxMinor, ...done }) => ({
    ...occasionOf(order, done, momentOf),
    kind: line.kind === 'gift' ? 'gift' : 'article',
    name: line.name,
    quantity,
    tax_rate: line.tax?.basisPoints ?? 0,
    tax_minor: taxMinor,
    paid_minor: paidMinor,
  }))

/** What became of an order's deposits. */
export const depositRows = (order: Order, momentOf: MomentOf): DepositRow[] =>
  depositFlowsOf(order).map(({ heldMinor, dueMinor, ...done }) => ({
    ...occasionOf(order, done, momentOf),
    held_minor: heldMinor,
    due_minor: dueMinor,
  }))

function occasionOf(
  order: Order,
  done: { at: string; operationId?: string | undefined },
  momentOf: MomentOf,
) {
  const step = stepOf(order, done.operationId)
  const { at, ...when } = momentIn(shiftOf(order, step), done.at, momentOf)
  const who = { terminal_id: tillOf(order, step), seller: sellerOf(order, step) }
  return { order_id: order.orderId, currency: order.currency, happened_at: at, ...when, ...who }
}
