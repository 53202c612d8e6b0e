import { knownLanguage } from '#shared/base/language'
import { languageFor } from '#shared/base/venue-languages'
import { hasDonation, leftAsDonationMinor } from '#shared/codes/goods'
import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import { catalogueFor } from '#shared/languages/all'
import type { Order, Place, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines, paidPricesMinor } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import type { DocumentKind } from '#shared/paper/contract'
import { withOnePaperEach } from '#shared/seasons/card'
import type { Connection } from '../../../cluster/etcd/model'
import { placeIn, type Replica, settingOf, withEventsNow } from '../../../data/replica'
import type { AuditLog } from '../../../terminal/audit-log'
import { readPicture } from '../../branding'
import type { Signer } from '../../codes'
import { type Orders, readOrder } from '../../orders'
import { billPdf, ticketsPdf } from '../drawing/pdf'
import type { StoredJob } from '../journal'
import type { Printable } from '../printable'
import type { OfRefund } from '../receipt-copies'
import { asServed } from './as-served'
import { type BillDocument, invoicePaper, receiptPaper } from './bill'
import { allGiftsOf, creditsOf, giftPaper } from './gift'
import { headerPaper } from './header'
import { refundPaper } from './refund'
import { seasonPaper } from './season-card'
import { receiptSignatures } from './signatures'
import { type TicketDocument, testTicketPaper, ticketPaper } from './ticket'
import { type DocumentVenue, locationsOf, paperVenue } from './venue'
import { wordingOf } from './wording'

/** Produces an order's documents at this terminal. */
export interface Documents extends Service<'paper', 'sheets'> {
  /** The requested tickets of an order. @throws Refusal `NOT_ITS_TICKETS`, or `ORDER_IS` if the order is not sold */
  ticketsOf(order: Order, places?: readonly Place[]): TicketLine[]
  /** The order's tickets, each with the text of its QR code. @throws Refusal any thrown by `ticketsOf` */
  codedTickets(order: Order): (TicketLine & { code: string })[]
  /** One piece of a job, or undefined if the ticket has since been returned or reissued. */
  piece(job: StoredJob, piece: number, order: Order): Promise<Printable | undefined>
  /** A reservation slip in the customer's language, with its collection code. */
  reservation(order: Order, code: string): Printable
  /** A header slip and the tickets for each order, three to a sheet. @throws Refusal any thrown by `ticketsOf` */
  envelopesPdf(orders: readonly Order[]): Promise<Buffer>
  testPage(): Printable
  /** A ticket that is not valid for entry. */
  testTicket(now: string): TicketDocument
  /** @throws Refusal `NOT_FOUND` for a missing invoice, and any thrown by `ticketsOf` */
  pdf(what: {
    orderId: string
    what: DocumentKind
    places?: Place[] | undefined
    receipt?: string | undefined
  }): Promise<{ fileName: string; base64: string }>
}

export function documentsOf(options: {
  connection: Connection
  replica: Replica
  auditLog: Pick<AuditLog, 'version'>
  orders: Pick<Orders, 'partiesAt'>
  /** @throws Refusal `TICKET_KEY_REVOKED` */
  signer(): Signer
  /** Whether the order's receipt has to be marked as a copy. */
  isCopy(order: Order, refund: OfRefund | undefined): boolean
  /** Records that the till has issued the original of the order's receipt as a document. */
  handOut(order: Order, refund: OfRefund | undefined): Promise<void>
}): Documents {
  const { connection, replica, auditLog, signer, isCopy, handOut } = options
  /** This venue issues an order's documents. Only tickets show the event's own venue in their header. */
  const issuingVenueOf = (order: Order): DocumentVenue => {
    const venue = paperVenue(replica.state)
    const isReservation = order.status === 'reserved' && !order.invoice
    return isReservation ? { ...venue, locations: locationsOf(replica.state, order.lines) } : venue
  }
  /** Tickets and gift cards are in the customer's language. */
  const forGuest = (order: Order, venue: DocumentVenue): DocumentVenue => ({
    ...venue,
    language: knownLanguage(order.language) ?? languageFor('tickets', venue.languages),
  })
  const giftOf = (order: Order, position: number) =>
    giftPaper(order, position, forGuest(order, issuingVenueOf(order)))
  const receiptOf = async (
    stored: Order,
    refund?: OfRefund,
    asCopy = isCopy(stored, refund),
  ): Promise<BillDocument> => {
    const order = withEventsNow(replica.state, stored)
    const isMoved = asCopy && order.lines.some((line, n) => line.eventStart !== stored.lines[n]?.eventStart)
    const [venue, named] = [issuingVenueOf(order), await withName(order)]
    return {
      ...((refund && refundPaper(named, venue, refund.number)) ??
        receiptPaper(asServed(replica.state, named), venue, isMoved)),
      ...(asCopy && { copy: catalogueFor(venue).drawerPaperText.copy }),
      signatures: await receiptSignatures(options, order, venue),
      madeWith: auditLog.version && wordingOf(venue).text.version(auditLog.version),
    }
  }
  /** If the till cannot record on disk that it has issued the original, the customer gets a copy. */
  const receiptToHandOut = async (order: Order, refund?: OfRefund) =>
    receiptOf(
      order,
      refund,
      isCopy(order, refund) ||
        (await handOut(order, refund).then(
          () => false,
          () => true,
        )),
    )
  const readLogo = () => readPicture(options, settingOf(replica.state, 'branding')?.logo)
  const ticketOf = (order: Order, line: TicketLine, paid = paidPricesMinor(order)): TicketDocument => ({
    ...seasonPaper(order, line, ticket => singleOf(order, ticket, paid), signer()),
    readLogo,
  })
  const papersOf = async (order: Order, places?: readonly Place[]) => {
    const [named, paid] = [await withName(order), paidPricesMinor(order)]
    return withOnePaperEach(ticketsOf(order, places)).map(line => ticketOf(named, line, paid))
  }
  const singleOf = (order: Order, line: TicketLine, paid: readonly number[]): TicketDocument => {
    const event = replica.state.inventories.get(line.eventId)?.event?.value
    return ticketPaper(order, line, {
      venue: forGuest(order, paperVenue(replica.state, event?.venueId)),
      event: event ?? {},
      place: event && placeIn(replica.state, event),
      signer: signer(),
      validOn: replica.state.inventories.get(line.eventId)?.ticketTypes.get(line.ticketType)?.value.validOn,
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
  const buyerOf = async (order: Order) =>
    (await options.orders.partiesAt(order.lines[0]?.eventId ?? '', [order.orderId]))[0]
  /** A season card shows the subscriber's name, and a receipt shows the donor's name. */
  const withName = async (order: Order): Promise<Order> =>
    order.buyer &&
    (hasDonation(order) || leftAsDonationMinor(order) > 0 || order.lines.some(line => line.season?.card))
      ? { ...order, customerName: (await buyerOf(order))?.name }
      : order
  const headerOf = async (order: Order) =>
    headerPaper(withEventsNow(replica.state, order), (await buyerOf(order)) ?? {}, issuingVenueOf(order))
  return {
    ticketsOf,
    async envelopesPdf(orders) {
      const papers = []
      for (const order of orders) papers.push(await headerOf(order), ...(await papersOf(order)))
      return ticketsPdf(papers, true)
    },
    codedTickets(order) {
      const paid = paidPricesMinor(order)
      const lines = ticketsOf(withEventsNow(replica.state, order))
      return lines.map(line => ({ ...line, code: ticketOf(order, line, paid).code }))
    },
    async piece({ hasHeader, places, gifts, isRefund, receiptNumber }, position, order) {
      const piece = hasHeader ? position - 1 : position
      if (piece < 0) return { is: 'gift', paper: await headerOf(order) }
      const place = places[piece]
      const gift = gifts?.[piece - places.length]
      if (gift !== undefined)
        return allGiftsOf(order).includes(gift) ? { is: 'gift', paper: giftOf(order, gift) } : undefined
      const refund = isRefund ? { number: receiptNumber } : undefined
      if (!place) return { is: 'bill', paper: await receiptOf(order, refund) }
      const line = keptLines(order).find(
        one => isSamePlace(one, place) && (one.issue ?? 1) === (place.issue ?? 1),
      )
      return line && { is: 'ticket', paper: ticketOf(line.season ? await withName(order) : order, line) }
    },
    reservation(order, code) {
      const venue = forGuest(order, issuingVenueOf(order))
      const { text, shortDate, timeOfDay } = wordingOf(venue)
      const { reservedUntil: until = order.startedAt } = order
      const closing = text.keptUntil(`${shortDate(until)}, ${timeOfDay(until)}`)
      return { is: 'bill', paper: { ...receiptPaper(order, venue), closing, code } }
    },
    testTicket: now => ({ ...testTicketPaper(paperVenue(replica.state), now), readLogo }),
    testPage: () => ({ is: 'test', paper: paperVenue(replica.state) }),
    async sheets({ orders }) {
      const papers: TicketDocument[] = []
      for (const { orderId, places } of orders) {
        const order = withEventsNow(replica.state, await readOrder(connection, orderId))
        papers.push(...(await papersOf(order, places)))
      }
      const bytes = await ticketsPdf(papers, true)
      return { fileName: `tickets-${papers[0]?.orderNumber}-etc.pdf`, base64: bytes.toString('base64') }
    },
    async pdf({ orderId, what, places, receipt }) {
      const stored = await readOrder(connection, orderId)
      const order = withEventsNow(replica.state, stored)
      if (what === 'tickets' || what === 'sheets') {
        // A released reservation has no tickets, but its deposit may have become a gift card.
        const isCreditOnly = !places && !hasValidTickets(order) && creditsOf(order).length > 0
        const papers = [
          ...(isCreditOnly ? [] : await papersOf(order, places)),
          ...(places ? [] : allGiftsOf(order).map(position => giftOf(order, position))),
        ]
        if (papers.length > 0) {
          const bytes = await ticketsPdf(papers, what === 'sheets')
          return { fileName: `tickets-${order.number}.pdf`, base64: bytes.toString('base64') }
        }
      }
      const kind = what === 'invoice' || what === 'refund' ? what : 'receipt'
      const paper =
        kind === 'invoice'
          ? invoicePaper(order, issuingVenueOf(order))
          : await receiptToHandOut(stored, kind === 'refund' ? { number: receipt } : undefined)
      if (!paper) throw new Refusal('NOT_FOUND', { what: 'invoice', id: order.number })
      const bytes = await billPdf(paper)
      return { fileName: `${kind}-${paper.number}.pdf`, base64: bytes.toString('base64') }
    },
  }
}
