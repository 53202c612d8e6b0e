import { accountPath, eventPath } from '#shared/audience/links'
import { windowSeller } from '#shared/audience/seller'
import { namesIn } from '#shared/base/venue-languages'
import { calendarOf } from '#shared/events/calendar'
import type { Event } from '#shared/events/event'
import { productionOf } from '#shared/events/production-of'
import { seatOf } from '#shared/halls/place-label'
import { seatNoteOf } from '#shared/halls/seat-note'
import { catalogueFor } from '#shared/languages/all'
import type { EmailBlock } from '#shared/mail/mail'
import { restMinor, runsOutAt } from '#shared/orders/deposits'
import type { Order, TicketLine } from '#shared/orders/order'
import { shopPaths } from '#shared/shop/paths'
import { shopSeller } from '#shared/shop/seller'
import { keyspace } from '../../data/keyspace'
import { keptOf, placeIn, publicLink, settingOf, shopLink } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import { collectCode, ensureCollectSecret, orderToken } from '../orders'
import type { PrintService } from '../paper'
import type { MailRecipient } from './outbox'

/** For larger groups, show the number of seats instead of listing them. */
const seatsListed = 12

/** Shared building blocks for customer emails. They show each performance's current details. */
export function letterParts(
  sources: Uses<'connection' | 'replica' | 'clock'>,
  { language, region, timeZone, isPreview }: MailRecipient,
) {
  const { state } = sources.replica
  const { mailText, guestMailText, placeText, paperText, planText, format } = catalogueFor({
    language,
    region,
  })
  const named = namesIn(language, settingOf(state, 'venue')?.languages?.names ?? [])
  const eventOf = (eventId: string) => state.inventories.get(eventId)?.event?.value
  const moment = (instant: string, dateStyle: 'full' | 'medium' = 'full') =>
    format.date(instant, timeZone, { dateStyle, timeStyle: 'short' })
  const placeOf = (event: Event) => {
    const place = placeIn(state, event)
    return { ...place, name: named(place.name), line: place.line.replace(place.name, name => named(name)) }
  }
  const seatIn = (line: TicketLine) => {
    const [seat, area] = [seatOf(line.placeLabel), named(line.areaName)]
    const place = seat ? placeText.seat(area, seat.row, seat.seat) : area
    return [place, seatNoteOf(line, planText.kinds, named)].filter(Boolean).join(' · ')
  }

  /** A performance's name, time and location, with its tickets from `lines`. */
  function performance(eventId: string, lines: readonly TicketLine[] = []): EmailBlock[] {
    const event = eventOf(eventId)
    if (!event) return []
    const own = lines.filter(line => line.eventId === eventId)
    const seats = own.length > seatsListed ? [] : [...new Set(own.map(seatIn))]
    const tickets = own.length > 0 ? [mailText.letter.tickets(own.length), ...seats] : []
    const opensAt = event.status !== 'cancelled' && event.doors
    const doors = opensAt ? [paperText.doors(format.date(opensAt, timeZone, { timeStyle: 'short' }))] : []
    const picture = settingOf(state, 'branding')?.pictures?.[productionOf(event)]?.small
    return [
      { heading: named(event.name), ...(picture && { picture }) },
      [moment(event.start), ...doors, placeOf(event).line, ...tickets].join('\n'),
    ]
  }

  /** A performance's name and date, for a subject. */
  function title(eventId: string): string {
    const event = eventOf(eventId)
    return event ? `${named(event.name)}, ${moment(event.start, 'medium')}` : ''
  }

  return {
    moment,
    title,
    performance,

    /** The performances of these tickets, the earliest first. */
    performances: (lines: readonly TicketLine[]): EmailBlock[] =>
      [...new Set(lines.map(({ eventId }) => eventId))]
        .flatMap(eventId => eventOf(eventId) ?? [])
        .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
        .flatMap(({ eventId }) => performance(eventId, lines)),

    /** A QR code for each ticket. The dates of a season card share one. */
    doorCodes(order: Order, paper: Pick<PrintService, 'codedTickets'>): EmailBlock[] {
      const tickets = isPreview ? [] : paper.codedTickets(order)
      const byCode = new Map(tickets.toReversed().map(ticket => [ticket.code, ticket]))
      const own = tickets.filter(ticket => ticket.code && byCode.get(ticket.code) === ticket)
      if (own.length > seatsListed) return []
      return own.map(ticket => {
        const what = ticket.season?.card ? ticket.season.name : title(ticket.eventId)
        return { qr: ticket.code, caption: `${what}\n${seatIn(ticket)} · ${named(ticket.priceName)}` }
      })
    },

    /** A link to the signed page of an order from the online shop. */
    orderPage({ seller, orderId }: Order): EmailBlock[] {
      if (seller !== shopSeller || isPreview) return []
      const link = shopLink(state, shopPaths.order(orderToken(sources, orderId)))
      return link ? [{ link, label: mailText.letter.seeOrder }] : []
    },

    /** A link to the account that placed the order at the kiosk. */
    account({ buyer, seller }: Order): EmailBlock[] {
      const link = buyer && seller === windowSeller && publicLink(state, accountPath)
      return link ? [{ link, label: guestMailText.seeAccount }] : []
    },

    /**
     * The amount due for a reservation, and the deadline. A reservation with a deposit does not expire. Invoices use this
     * text only after a correction.
     */
    terms(order: Order): EmailBlock[] {
      const { number, currency, invoice } = order
      if (invoice) {
        const day = format.date(invoice.dueAt, timeZone, { dateStyle: 'long' })
        return [
          guestMailText.invoiceCorrected(invoice.number, format.formatMoney(restMinor(order), currency), day),
        ]
      }
      const until = runsOutAt(order)
      const isUnanswered = [...keptOf(state, keyspace.wish).values()].some(
        ({ orderId, call }) => orderId === order.orderId && call !== 'coming',
      )
      const isRenewal = order.lines.some(({ season }) => season?.isRenewal)
      const runsOut = guestMailText[isRenewal ? 'renewalRunsOut' : isUnanswered ? 'offerRunsOut' : 'runsOut']
      const sentences = [
        restMinor(order) > 0 && guestMailText.toPay(number, format.formatMoney(restMinor(order), currency)),
        until && runsOut(moment(until)),
      ].filter(Boolean)
      return sentences.length > 0 ? [sentences.join(' ')] : []
    },

    /** The order's payment link, if it has one for its current balance. */
    async paymentLink(order: Order): Promise<EmailBlock[]> {
      const kv = await sources.connection.get(keyspace.paymentRequest.key(order.orderId))
      const request = kv && keyspace.paymentRequest.read(kv)
      if (!request || request.amountMinor !== restMinor(order)) return []
      const label = mailText.letter.payOnline(format.formatMoney(request.amountMinor, request.currency))
      return [{ link: request.url, label }, mailText.letter.afterPayingOnline]
    },

    async collectCode(order: Order): Promise<EmailBlock[]> {
      await ensureCollectSecret(sources)
      const code = collectCode(sources, order)
      return [guestMailText.collectCode, { qr: code }, { code }]
    },

    /** One attachment per performance, because some calendar apps import only the first entry in a file. */
    calendars: (eventIds: readonly string[]) =>
      eventIds
        .flatMap(eventId => eventOf(eventId) ?? [])
        .map((event, n) => {
          const entry = {
            event: { ...event, name: named(event.name) },
            place: placeOf(event),
            url: publicLink(state, eventPath(event.eventId)),
          }
          return {
            fileName: `calendar-${n + 1}.ics`,
            contentType: 'text/calendar; charset=utf-8',
            base64: Buffer.from(calendarOf([entry], instantOf(sources.clock))).toString('base64'),
          }
        }),
  }
}
