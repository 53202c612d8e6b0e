import { keptGoods } from '#shared/codes/goods'
import type { OrderView } from '#shared/orders/find-orders'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'

/** What every form of an act is given. */
export interface ActFormProps {
  view: OrderView
  /** The tickets that are chosen on the left. */
  chosen: readonly TicketLine[]
  /** The goods that are chosen there, by their position in the order. */
  chosenGoods: readonly number[]
  busy: boolean
  onLeave(): void
}

/** Whether something is chosen, and something is left out. An act for the whole order must then say so. */
export function isPartChosen({ view: { order }, chosen, chosenGoods }: ActFormProps): boolean {
  const count = chosen.length + chosenGoods.length
  return count > 0 && count < keptLines(order).length + keptGoods(order).length
}
