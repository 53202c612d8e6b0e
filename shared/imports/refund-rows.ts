import { ticketsMinor } from '../orders/order'
import { sharesOf } from '../seasons/shares'
import type { ImportEntry } from './entries'

/*
 * How a negative row affects a sale's tickets. The reader applies these rules within a file, and the venue applies them
 * across files.
 */

type RefundableSale = ImportEntry<'tickets'>
type PricedItem = { priceMinor: number }

/** A row with neither a seat nor a quantity returns as many of the last tickets as its amount covers. */
export function countedBySum(
  { tickets, isUncounted }: RefundableSale,
  sold: readonly PricedItem[],
): RefundableSale['tickets'] {
  const [ticket, further] = tickets
  if (!ticket || further || !isUncounted || ticket.slot !== undefined) return tickets
  const from = sold.findLastIndex((_, n) => ticketsMinor(sold.slice(n)) === ticket.priceMinor)
  const [first, ...more] = from < 0 || ticket.priceMinor === 0 ? [] : sold.slice(from)
  if (!first || more.length === 0) return tickets
  const { code, ...rest } = ticket
  return [
    { ...ticket, priceMinor: first.priceMinor, ...(code && { isCodeShared: true }) },
    ...more.map(({ priceMinor }) => ({ ...rest, priceMinor, ...(code && { partyCode: code }) })),
  ]
}

export const namesTickets = ({ tickets }: RefundableSale): boolean =>
  tickets.some(({ code, slot }) => (code ?? slot) !== undefined)

/** A row without an amount refunds the tickets' full price. */
export const refundsPrice = ({ tickets }: RefundableSale, gone: readonly PricedItem[]): boolean =>
  [0, ticketsMinor(gone)].includes(ticketsMinor(tickets))

/** Whether a row refers to these tickets even though its amount differs. Without a quantity, a small amount may be a discount. */
export function refundsOtherSum(entry: RefundableSale, gone: readonly PricedItem[]): boolean {
  const share = ticketsMinor(entry.tickets) / ticketsMinor(gone)
  return !entry.isUncounted || (namesTickets(entry) && share > 0.5 && share < 1.5)
}

/** The remaining tickets cost the sale's total less the refund. */
export const pricesLeft = (
  entry: RefundableSale,
  gone: readonly PricedItem[],
  left: readonly PricedItem[],
): number[] =>
  refundsPrice(entry, gone) || left.length === 0
    ? left.map(ticket => ticket.priceMinor)
    : sharesOf(
        Math.max(0, ticketsMinor([...gone, ...left]) - ticketsMinor(entry.tickets)),
        left.map(() => 1),
      )
