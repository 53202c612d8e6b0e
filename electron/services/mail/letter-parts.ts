import { accountPath, eventPath } from '#shared/audience/links'
import { windowSeller } from '#shared/audience/seller'
import { namesIn } from '#shared/base/venue-languages'
import { calendarOf } from '#shared/events/calendar'
import type { Event } from '#shared/events/event'
import { seatOf } from '#shared/halls/place-label'
import { catalogueFor } from '#shared/languages/all'
import type { EmailBlock } from '#shared/mail/mail'
import { restMinor, runsOutAt } from '#shared/orders/deposits'
import type { Order, TicketLine } from '#shared/orders/order'
import { keyspace } from '../../data/keyspace'
import { keptOf, placeIn, publicLink, settingOf } from '../../data/replica'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import { collectCode, ensureCollectSecret } from '../orders'
import type { MailRecipient } from './outbox'

/** For larger groups, show the number of seats instead of listing them. */
const seatsListed = 12

/** Shared building blocks for customer emails. They show each performance's current details. */
export function letterParts(
  sources: Uses<'connection' | 'replica' | 'clock'>,
  { language, region, timeZone }: MailRecipient,
) {
  const { state } = sources.replica
  const { mailText, guestMailText, placeText, format } = catalogueFor({ language, region })
  const named = namesIn(language, settingOf(state, 'venue')?.languages?.names ?? [])
  const eventOf = (eventId: string) => state.inventories.get(eventId)?.event?.value
  const moment = (instant: string, dateStyle: 'full' | 'medium' = 'full') =>
    format.date(instant, timeZone, { dateStyle, timeStyle: 'short' })
  const placeOf = (event: Event) => {
    const place = placeIn(state, event)
    return { ...place, name: named(place.name), line: place.line.replace(place.name, name => named(name)) }
  }
  const seatIn = ({ areaName, placeLabel }: TicketLine) => {
    const seat = seatOf(placeLabel)
    return seat ? placeText.seat(named(areaName), seat.row, seat.seat) : named(areaName)
  }

  /** A performance's name, time and location, with its tickets from `lines`. */
  function performance(eventId: string, lines: readonly TicketLine[] = []): EmailBlock[] {
    const event = eventOf(eventId)
    if (!event) return []
    const own = lines.filter(line => line.eventId === eventId)
    const seats = own.length > seatsListed ? [] : [...new Set(own.map(seatIn))]
    const tickets = own.length > 0 ? [mailText.letter.tickets(own.length), ...seats] : []
    return [{ heading: named(event.name) }, [moment(event.start), placeOf(event).line, ...tickets].join('\n')]
  }

  return {
    moment,

    /** A performance's name and date, for a subject. */
    title(eventId: string): string {
      const event = eventOf(eventId)
      return event ? `${named(event.name)}, ${moment(event.start, 'medium')}` : ''
    },

    performance,

    /** The performances of these tickets, the earliest first. */
    performances: (lines: readonly TicketLine[]): EmailBlock[] =>
      [...new Set(lines.map(({ eventId }) => eventId))]
        .flatMap(eventId => eventOf(eventId) ?? [])
        .sort((a, b) => Date.parse(a.start) - Date.parse(b.start))
        .flatMap(({ eventId }) => performance(eventId, lines)),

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
      return [guestMailText.collectCode, { code: collectCode(sources, order) }]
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
