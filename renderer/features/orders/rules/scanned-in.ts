import { scannedTicket } from '#shared/codes/ticket-code'
import { ticketsWithCode } from '#shared/orders/elsewhere'
import type { Order } from '#shared/orders/order'

/** The place and the printing that a scan names. An order's old barcode stands for a first printing. */
export function scannedIn({ elsewhere }: Order, text: string | undefined) {
  if (text === undefined) return undefined
  const [place, ...more] = ticketsWithCode(elsewhere?.tickets ?? [], text)
  return place && more.length === 0 ? { place, issue: 1 } : scannedTicket(text)
}
