import { scannedTicket } from '#shared/codes/ticket-code'
import { oldPapersOf, ticketsWithCode } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'

/** The place and the printing that a scan names. */
export function scannedIn(order: Order, text: string | undefined) {
  if (text === undefined) return undefined
  const all = ticketsWithCode(oldPapersOf(order, keptLines(order)), text)
  const [place, ...more] = all.filter(({ isCancelled }) => !isCancelled)
  // A cancelled ticket's place may be another ticket's now.
  if (all[0] && !place) return { place: { ...all[0], areaId: '' }, issue: 1 }
  return place && more.length === 0 ? { place, issue: place.issue } : scannedTicket(text)
}
