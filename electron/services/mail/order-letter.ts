import { windowSeller } from '#shared/audience/seller'
import { donatedMinor } from '#shared/codes/goods'
import type { Service } from '#shared/contract/service'
import { catalogueFor } from '#shared/languages/all'
import { mailedPapers } from '#shared/mail/mail'
import { seatOnPaper } from '#shared/moves/moved-tickets'
import { restMinor } from '#shared/orders/deposits'
import { capturedMinor, keptLines } from '#shared/orders/order-rules'
import { hasValidTickets, stateOf } from '#shared/orders/order-states'
import { seasonTicketOf, seatName } from '#shared/seasons/card'
import type { Uses } from '../../terminal/uses'
import { readOrder } from '../orders'
import type { PrintService } from '../paper'
import { letterParts } from './letter-parts'
import { orderMail } from './order-mail'
import type { MailTemplate } from './outbox'

export type OrderSources = Uses<'connection' | 'replica' | 'clock'> &
  Service<'paper', 'pdf'> &
  Pick<PrintService, 'codedTickets'>

/** Writes the email with an order's documents, based on the order's state at the time of sending. */
export const orderWriter = (sources: OrderSources): MailTemplate =>
  orderMail.writer(async ({ orderId, hasLink }, reader) => {
    const order = await readOrder(sources.connection, orderId)
    const papers = mailedPapers(order)
    if (papers.length === 0 || (hasLink && restMinor(order) === 0)) return undefined
    const { mailText, guestMailText, format } = catalogueFor(reader)
    const text = mailText.letter
    const donated = hasValidTickets(order) ? donatedMinor(order) : 0
    const parts = letterParts(sources, reader)
    const lines = keptLines(order)
    const hasMoved = lines.some(line => seatOnPaper(order, line))
    const isReserved = order.status === 'reserved' && !order.invoice
    const names = papers.map(paper => (paper === 'receipt' && isReserved ? 'reservation' : paper))
    const eventIds = [...new Set(lines.map(({ eventId }) => eventId))]
    const [only, another] = eventIds.map(parts.title)
    const cancelled = [...new Set(order.lines.map(({ eventId }) => eventId))].filter(
      eventId => sources.replica.state.inventories.get(eventId)?.event?.value.status === 'cancelled',
    )
    const renewed = isReserved && lines.find(({ season }) => season?.isRenewal)?.season
    const hasLostAll = order.lines.length > 0 && lines.length === 0
    const fate = stateOf(order).keepsPlacesAs === 'none' ? 'ended' : hasLostAll ? 'returned' : 'stands'
    const link = await parts.paymentLink(order)
    const admits = hasValidTickets(order) && lines.length > 0
    // After a refund or an exchange, only the receipt can explain the amounts.
    const isPlainSale = order.status === 'sold' && order.refunds.length === 0 && !order.exchanges?.length
    const paidMinor = isPlainSale ? capturedMinor(order) : 0
    return {
      // Anyone can make a reservation under any name, so it must not reach someone else's address in a greeting.
      name:
        !order.buyer && (admits || (!order.isForGuest && order.seller !== windowSeller))
          ? order.customerName
          : undefined,
      subject: renewed
        ? text.renewalSubject(renewed.name)
        : text.subject(names[0] ?? 'receipt', order.number, another === undefined ? only : undefined),
      body: [
        ...cancelled.map(eventId => text.cancelled(parts.title(eventId))),
        `${renewed ? text.renewal(renewed.name, link.length > 0) : text.order[fate](order.number)} ${text.attached(names)}`,
        ...(donated > 0
          ? [guestMailText.thanksForDonation(format.formatMoney(donated, order.currency))]
          : []),
        ...(renewed && lines.some(line => new Set(seasonTicketOf(lines, line).map(seatName)).size > 1)
          ? [text.renewalMoved]
          : []),
        ...parts.performances(lines),
        ...(paidMinor > 0 ? [text.totalPaid(format.formatMoney(paidMinor, order.currency))] : []),
        ...parts.orderPage(order),
        ...(admits ? [text.atDoor, ...parts.doorCodes(order, sources)] : []),
        ...(hasMoved && hasValidTickets(order) ? [text.moved] : []),
        ...(isReserved ? parts.terms(order) : []),
        ...link,
        ...(isReserved ? await parts.collectCode(order) : []),
        ...parts.account(order),
      ],
      async attachments() {
        const made = []
        for (const what of papers) made.push(await sources.pdf({ orderId, what }))
        return [...made, ...parts.calendars(eventIds)]
      },
    }
  })
