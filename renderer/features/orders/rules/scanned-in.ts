import { scannedTicket } from '#shared/codes/ticket-code'
import { scannedPaper } from '#shared/moves/moved-tickets'
import { oldPapersOf, partiesOf, ticketsWithCode } from '#shared/orders/elsewhere'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { ticketKey } from './ticket-key'

/** The place and issue number that a scan refers to. @param kept the tickets that a party's barcode may cover */
export function scannedIn(order: Order, text: string | undefined, kept = keptLines(order)) {
  if (text === undefined) return undefined
  const all = ticketsWithCode(oldPapersOf(order, kept), text)
  const [place, ...more] = all.filter(({ isCancelled }) => !isCancelled)
  // A cancelled ticket's place may now belong to another ticket.
  if (all[0] && !place) return { place: { ...all[0], areaId: '' }, issue: 1 }
  return place && more.length === 0 ? { place, issue: place.issue } : scannedTicket(text)
}

export function isReplaced(order: Order, text: string | undefined): boolean {
  const ticket = scannedIn(order, text)
  return ticket !== undefined && scannedPaper(order, ticket).is === 'replaced'
}

export const isPartyCode = (order: Order, text = ''): boolean =>
  ticketsWithCode(partiesOf(order), text).length > 0

/** The ticket to highlight for a scan. A party's shared barcode maps to a ticket that has not been admitted, if there is one. */
export function scannedKey(
  { order, used = [] }: Pick<OrderView, 'order' | 'used'>,
  text: string | undefined,
): string | undefined {
  const ticket = scannedIn(order, text)
  const paper = ticket && scannedPaper(order, ticket)
  if (!paper || paper.is === 'given-up') return undefined
  const party = ticketsWithCode(partiesOf(order), text ?? '')
    .flatMap(({ lines }) => lines)
    .filter(line => line.eventId === paper.line.eventId)
  const unused = [paper.line, ...party].find(
    line => !used.some(({ place }) => place && isSamePlace(place, line)),
  )
  return ticketKey(unused ?? paper.line)
}

/**
 * Whether a party's shared barcode covers one of the chosen tickets and would still admit other people after the chosen
 * tickets are reprinted.
 */
export const leavesPartyCode = (order: Order, chosen: readonly TicketLine[]): boolean =>
  partiesOf(order).some(({ lines }) => {
    const reprinted = lines.filter(line => chosen.some(candidate => isSamePlace(candidate, line)))
    return reprinted.length > 0 && reprinted.length < lines.length
  })
