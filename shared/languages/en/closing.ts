import { listOf } from './format'

export const closingText = {
  title: 'Stop the box office, or leave it running?',
  body: 'This computer stores the sales for all tills. They can only sell while the application is running here, either in this window or in the background.',
  selling: (tills: readonly string[]) => `Tills using it now: ${listOf(tills)}.`,
  cardOpen: (orders: readonly string[]) => `A card payment is still pending: ${listOf(orders)}.`,
  unsaved: 'A form has unsaved changes, which will be lost if you stop.',
  /** The name of a basket that was parked because its window was closed. */
  closedWindow: 'From a closed window',
  stay: 'Keep it open',
  hide: 'Run in the background',
  end: 'Stop all tills',
}
