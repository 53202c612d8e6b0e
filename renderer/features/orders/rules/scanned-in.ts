import { scannedTicket } from '#shared/codes/ticket-code'
import { ticketsWithCode } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'

/** The place and the printing that a scan names. An order's old barcode stands for a first printing. */
export function scannedIn({ elsewhere }: Order, text: string | undefined) {
  if (text === undefined) return undefined
  const all = ticketsWithCode(elsewhere?.tickets ?? [], text)
  const [place, ...more] = all.filter(({ isCancelled }) => !isCancelled)
  // A cancelled ticket's place may be another ticket's now.
  if (all[0] && !place) return { place: { ...all[0], areaId: '' }, issue: 1 }
  return place && more.length === 0 ? { place, issue: 1 } : scannedTicket(text)
}
