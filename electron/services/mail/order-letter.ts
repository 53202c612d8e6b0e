import { namesIn } from '#shared/base/house-languages'
import type { Service } from '#shared/contract/service'
import { seatOf } from '#shared/halls/place-label'
import { catalogues } from '#shared/languages/all'
import { type LetterBlock, mailedPapers, mailedTickets } from '#shared/mail/mail'
import { depositedMinor } from '#shared/orders/deposits'
import type { TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { hasValidTickets, stateOf } from '#shared/orders/order-states'
import { settingOf, withEventsNow } from '../../replica'
import type { Uses } from '../../terminal/uses'
import { readOrder } from '../orders'
import { orderMail } from './order-mail'
import type { Reader, Writer } from './outbox'

export type OrderSources = Uses<'connection' | 'replica'> & Service<'paper', 'pdf'>

/** A group's seats are counted, and not listed. */
const seatsListed = 12

/** Writes the message that carries an order's documents, as the order stands when it is sent. */
export const orderWriter = ({ connection, replica, pdf }: OrderSources): Writer =>
  orderMail.writer(async ({ orderId }, reader) => {
    const order = withEventsNow(replica.state, await readOrder(connection, orderId))
    const papers = mailedPapers(order)
    if (papers.length === 0) return undefined
    const text = catalogues[reader.language].mailText.letter
    const named = namesIn(reader.language, settingOf(replica.state, 'venue')?.languages?.names ?? [])
    const lines = stateOf(order).keepsPlacesAs === 'none' ? [] : keptLines(order)
    const tickets = mailedTickets(order)
    const hasMoved = tickets.length < lines.length
    const isReserved = order.status === 'reserved' && !order.invoice
    const names = papers.map(paper => (paper === 'receipt' && isReserved ? 'reservation' : paper))
    const performances = [...new Set(lines.map(({ eventId }) => eventId))].map(eventId =>
      lines.filter(line => line.eventId === eventId),
    )
    const [only, another] = performances.map(own => performanceInSubject(own, reader, named))
    return {
      subject: text.subject(names[0] ?? 'receipt', order.number, another === undefined ? only : undefined),
      body: [
        text.attached(names, order.number),
        ...performances.flatMap(own => ticketsInLetter(own, reader, named)),
        ...(hasValidTickets(order) && tickets.length > 0 ? [text.atDoor] : []),
        ...(hasMoved && hasValidTickets(order) ? [text.moved] : []),
        ...(isReserved && order.reservedUntil && depositedMinor(order) === 0
          ? [text.collect(momentInLetter(order.reservedUntil, reader))]
          : []),
      ],
      async attachments() {
        const made = []
        for (const what of papers)
          made.push(await pdf({ orderId, what, ...(what === 'tickets' && hasMoved && { places: tickets }) }))
        return made
      },
    }
  })

/** The tickets of one performance. */
export function ticketsInLetter(
  lines: TicketLine[],
  reader: Reader,
  named: (name: string) => string,
): LetterBlock[] {
  const [first] = lines
  if (!first) return []
  const { mailText, placeText } = catalogues[reader.language]
  const placeOf = ({ areaName, placeLabel }: TicketLine) => {
    const seat = seatOf(placeLabel)
    return seat ? placeText.seat(named(areaName), seat.row, seat.seat) : named(areaName)
  }
  const seats = lines.length > seatsListed ? [] : [...new Set(lines.map(placeOf))]
  return [
    { heading: named(first.eventName) },
    [momentInLetter(first.eventStart, reader), mailText.letter.tickets(lines.length), ...seats].join('\n'),
  ]
}

export const momentInLetter = (instant: string, { language, timeZone }: Reader) =>
  catalogues[language].format.date(instant, timeZone, { dateStyle: 'full', timeStyle: 'short' })

/** The name and the date of the performance that these tickets are for. */
export function performanceInSubject(
  [line]: TicketLine[],
  { language, timeZone }: Reader,
  named: (name: string) => string,
): string {
  if (!line) return ''
  const when = catalogues[language].format.date(line.eventStart, timeZone, {
    dateStyle: 'medium',
    timeStyle: 'short',
  })
  return `${named(line.eventName)}, ${when}`
}
