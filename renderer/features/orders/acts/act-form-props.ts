import { keptGoods } from '#shared/codes/goods'
import type { OrderView } from '#shared/orders/find-orders'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'

/** The props passed to every action form. */
export interface ActFormProps {
  view: OrderView
  /** The tickets selected on the left. */
  chosen: readonly TicketLine[]
  /** The selected goods, by their position in the order. */
  chosenGoods: readonly number[]
  busy: boolean
  onLeave(): void
}

/** Whether only part of the order is selected. If so, an action on the whole order must point this out. */
export function isPartChosen({ view: { order }, chosen, chosenGoods }: ActFormProps): boolean {
  const count = chosen.length + chosenGoods.length
  return count > 0 && count < keptLines(order).length + keptGoods(order).length
}
