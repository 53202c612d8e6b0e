import type { DocumentKind } from '#shared/contract/paper'
import type { Service } from '#shared/contract/service'
import { languageFor } from '#shared/domain/house-languages'
import type { Order, Place, TicketLine } from '#shared/domain/order'
import { isSamePlace, keptLines, paidPricesMinor } from '#shared/domain/order-rules'
import { hasValidTickets } from '#shared/domain/order-states'
import { Refusal } from '#shared/errors/refusals'
import { knownLanguage } from '#shared/languages/index'
import type { Replica } from '../../../replica'
import { withEventsNow } from '../../../replica'
import type { Signer } from '../code/signature'
import { billPdf, ticketsPdf } from '../drawing/pdf'
import type { StoredJob } from '../journal'
import { rollBill, rollTest, rollTicket } from '../roll/papers'
import type { RollWidth } from '../roll/roll'
import { invoicePaper, receiptPaper } from './bill'
import { paperHouse } from './house'
import { type TicketPaper, testTicketPaper, ticketPaper } from './ticket'

/** An order's papers, as this terminal makes them. */
export interface Documents extends Service<'paper', 'sheets'> {
  /** The tickets of an order that are asked for. @throws Refusal `NOT_ITS_TICKETS`, `ORDER_IS` unless it is sold */
  ticketsOf(order: Order, places?: readonly Place[]): TicketLine[]
  /** Renders one piece of a job for the roll. Empty if the ticket has since been given back or reissued. */
  piece(job: StoredJob, piece: number, order: Order, width: RollWidth): Promise<Uint8Array>
  testPage(width: RollWidth): Promise<Uint8Array>
  /** A ticket that admits nobody, for a roll of this width or else as PDF. */
  testTicket(now: string, width?: RollWidth): Promise<Uint8Array>
  /** @throws Refusal `NOT_FOUND` for a missing invoice, and as `ticketsOf` */
  pdf(what: {
    orderId: string
    what: DocumentKind
    places?: Place[] | undefined
  }): Promise<{ fileName: string; base64: string }>
}

export function documentsOf(options: {
  replica: Replica
  /** @throws Refusal `TICKET_KEY_REVOKED` */
  signer(): Signer
  readOrder(orderId: string): Promise<Order>
}): Documents {
  const { replica, signer, readOrder } = options
  const houseOf = (order: Order) => {
    const event = replica.state.houses.get(order.lines[0]?.eventId ?? '')?.event?.value
    return paperHouse(replica.state, event?.venueId)
  }
  const ticketOf = (order: Order, line: TicketLine, paid = paidPricesMinor(order)): TicketPaper => {
    const event = replica.state.houses.get(line.eventId)?.event?.value
    const house = paperHouse(replica.state, event?.venueId)
    return ticketPaper(order, line, {
      house: { ...house, language: knownLanguage(order.language) ?? languageFor('tickets', house.languages) },
      event: event ?? {},
      signer: signer(),
      validOn: replica.state.houses.get(line.eventId)?.ticketTypes.get(line.ticketType)?.value.validOn,
      paidMinor: paid[order.lines.indexOf(line)],
    })
  }
  const ticketsOf = (order: Order, places?: readonly Place[]): TicketLine[] => {
    if (!hasValidTickets(order)) throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
    const kept = keptLines(order)
    if (!places) return kept
    const found = places.map(place => kept.find(line => isSamePlace(line, place)))
    const missing = places.filter((_, n) => !found[n])
    if (missing.length > 0) throw new Refusal('NOT_ITS_TICKETS', { number: order.number, places: missing })
    return found.filter(line => line !== undefined)
  }
  return {
    ticketsOf,
    async piece({ places }, piece, order, width) {
      const place = places[piece]
      if (!place) return rollBill(receiptPaper(withEventsNow(replica.state, order), houseOf(order)), width)
      const line = keptLines(order).find(
        one => isSamePlace(one, place) && (one.issue ?? 1) === (place.issue ?? 1),
      )
      return line ? rollTicket(ticketOf(order, line), width) : new Uint8Array()
    },
    testTicket(now, width) {
      const paper = testTicketPaper(paperHouse(replica.state), now)
      return width ? rollTicket(paper, width) : ticketsPdf([paper])
    },
    testPage: width => rollTest(paperHouse(replica.state), width),
    async sheets({ orders }) {
      const papers: TicketPaper[] = []
      for (const { orderId, places } of orders) {
        const order = withEventsNow(replica.state, await readOrder(orderId))
        const paid = paidPricesMinor(order)
        papers.push(...ticketsOf(order, places).map(line => ticketOf(order, line, paid)))
      }
      const bytes = await ticketsPdf(papers, true)
      return { fileName: `tickets-${papers[0]?.orderNumber}-etc.pdf`, base64: bytes.toString('base64') }
    },
    async pdf({ orderId, what, places }) {
      const order = withEventsNow(replica.state, await readOrder(orderId))
      if (what === 'tickets' || what === 'sheets') {
        const lines = ticketsOf(order, places)
        const paid = paidPricesMinor(order)
        const bytes = await ticketsPdf(
          lines.map(line => ticketOf(order, line, paid)),
          what === 'sheets',
        )
        return { fileName: `tickets-${order.number}.pdf`, base64: bytes.toString('base64') }
      }
      const house = houseOf(order)
      const paper = what === 'receipt' ? receiptPaper(order, house) : invoicePaper(order, house)
      if (!paper) throw new Refusal('NOT_FOUND', { what: 'invoice', id: order.number })
      const bytes = await billPdf(paper)
      return { fileName: `${what}-${paper.number}.pdf`, base64: bytes.toString('base64') }
    },
  }
}
