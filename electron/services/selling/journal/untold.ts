import type { Till } from '#shared/contract/selling'
import { receiptOf } from '../sales'
import type { Journal } from './index'

/** What the windows of this till tell of its earlier life: sales that were made, and everything else it was in the middle of. */
export function untoldIn({ untold, sold }: Journal): Pick<Till, 'recovered' | 'cutShort'> {
  const told: Pick<Till, 'recovered' | 'cutShort'> = { recovered: [], cutShort: [] }
  for (const [id, { orderId, at, deal, isDone }] of untold) {
    const order = id === orderId && isDone ? sold.get(orderId) : undefined
    if (order) told.recovered.push(receiptOf(order))
    else told.cutShort.push({ id, orderId, at, deal, isDone })
  }
  return told
}
