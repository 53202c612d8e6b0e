import type { OrderView } from '#shared/orders/find-orders'
import type { TicketLine } from '#shared/orders/order'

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
