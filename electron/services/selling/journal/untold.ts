import type { Till } from '#shared/selling/contract'
import { receiptOf } from '../sales'
import type { Journal } from './index'

/** The notices about this till's previous run. Completed sales are listed separately from other interrupted operations. */
export function untoldIn({ untold, sold }: Journal): Pick<Till, 'recovered' | 'cutShort'> {
  const told: Pick<Till, 'recovered' | 'cutShort'> = { recovered: [], cutShort: [] }
  for (const [id, { orderId, at, deal: saleSummary, isDone }] of untold) {
    const order = id === orderId && isDone ? sold.get(orderId) : undefined
    if (order) told.recovered.push(receiptOf(order))
    else told.cutShort.push({ id, orderId, at, deal: saleSummary, isDone })
  }
  return told
}
