import { languageFor } from '#shared/base/venue-languages'
import { testTicketCode } from '#shared/codes/ticket-code'
import type { Event } from '#shared/events/event'
import type { EventField } from '#shared/events/event-details'
import type { EventPlace } from '#shared/events/place'
import { seatOf } from '#shared/halls/place-label'
import { seatOnPaper } from '#shared/moves/moved-tickets'
import { addedTaxMinor } from '#shared/orders/extras'
import { feeOn } from '#shared/orders/fees'
import type { Order, TicketLine } from '#shared/orders/order'
import type { Picture } from '../../branding'
import type { Signer } from '../../codes'
import { whereabouts } from './places'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

/** The text of one ticket. The roll and the PDF each have their own layout. */
export interface TicketDocument {
  venue: DocumentVenue
  /** Only the PDF layout has a logo, because thermal printers would speckle its colours. */
  readLogo?: () => Promise<Picture | undefined>
  eventName: string
  /** The line above the event's name; may be empty. */
  byline: string
  date: string
  /** Abbreviated date and time, for the stub. */
  shortDate: string
  time: string
  /** When the doors open, if the event specifies it. */
  doors: string | undefined
  /** The hall or other location; empty if the event no longer exists. */
  location: string
  /** The street and town of an off-site location; otherwise empty. */
  awayAddress: string
  areaName: string
  /** Printed in large letters. Without a seat, the area is printed large instead. */
  seat: { row: string; seat: string } | undefined
  /** The label for a place that is neither a seat in a row nor just an area. Also printed in large type. */
  placeLabel: string
  /** The door to use for this place. */
  door?: string | undefined
  /** The kind of seat if it is not an ordinary one, such as a restricted view with its reason. */
  warning?: string | undefined
  ticketName: string
  priceName: string
  price: string
  orderNumber: string
  /** For a season card, one line per date. `time` then holds the number of dates. */
  dates?: string[]
  /** 1 for the original. Higher issues are marked as reprints. */
  issue: number
  /** The signed content of the QR code. Empty for a manual ticket, which has no QR code. */
  code: string
}

/** The event's current details; empty if it no longer exists. */
type EventFacts = Partial<Pick<Event, EventField>>

/** How each event field appears on tickets. A function returns the field's text for the byline. */
const onTicket: Record<
  EventField,
  'own-place' | 'not-printed' | ((event: EventFacts) => string | undefined)
> = {
  name: 'own-place',
  presenter: ({ presenter }) => presenter,
  type: 'not-printed',
  location: 'own-place',
  description: 'not-printed',
  start: 'own-place',
  end: 'own-place',
  doors: 'own-place',
  salesFrom: 'not-printed',
  salesUntil: 'not-printed',
  onlineFrom: 'not-printed',
  onlineUntil: 'not-printed',
  currency: 'own-place',
}

/** The location shown on a ticket. For an off-site event, the venue's address would mislead the customer. */
export function locatedAt(
  place: EventPlace | undefined,
  venue: DocumentVenue,
): Pick<TicketDocument, 'venue' | 'location' | 'awayAddress'> {
  const location = place ? wordingOf(venue).named(place.name) : ''
  if (!place || place.houseName) return { venue, location, awayAddress: '' }
  return { venue: { ...venue, address: undefined }, location, awayAddress: place.addressLine }
}

/** The ticket for one line of an order. `signer` belongs to the printing terminal. */
export function ticketPaper(
  order: Pick<Order, 'orderId' | 'number' | 'currency' | 'moves' | 'guestOf'> & Partial<Pick<Order, 'fees'>>,
  line: TicketLine,
  {
    venue,
    event,
    place,
    signer,
    paidMinor = line.priceMinor,
    validOn,
  }: {
    validOn?: string[] | undefined
    paidMinor?: number | undefined
    venue: DocumentVenue
    event: EventFacts
    place?: EventPlace | undefined
    signer: Signer
  },
): TicketDocument {
  const { text, named, seatNote, longDate, shortDate, timeOfDay } = wordingOf(venue)
  const { eventId, issue = 1 } = line
  // A moved ticket keeps its code until it is reissued, because the new seat's code may be on another customer's ticket.
  const { areaId, slot } = seatOnPaper(order, line) ?? line
  const { name = line.eventName, start = line.eventStart, end = start } = event
  const days = [
    ...new Set([validOn?.[0] ?? start, validOn?.at(-1) ?? end].map(instant => shortDate(instant))),
  ]
  return {
    ...locatedAt(place, { ...venue, note: venue.note && named(venue.note) }),
    eventName: named(name),
    byline: Object.values(onTicket)
      .flatMap(how => (typeof how === 'function' && how(event)) || [])
      .concat(validOn ? text.validOn(validOn.map(day => shortDate(day))) : [])
      .join(' · '),
    date: days.length > 1 ? days.join(' – ') : longDate(validOn?.[0] ?? start),
    time: timeOfDay(start),
    shortDate: `${days[0]} · ${timeOfDay(start)}`,
    doors: event.doors && timeOfDay(event.doors),
    areaName: named(line.areaName),
    seat: seatOf(line.placeLabel),
    placeLabel: named(line.placeLabel),
    door: line.door && named(line.door),
    warning: seatNote(line) || undefined,
    ticketName: named(line.ticketName),
    priceName: order.guestOf !== undefined && paidMinor === 0 ? text.complimentary : named(line.priceName),
    price: printedPrice(order, [line], paidMinor, venue),
    orderNumber: order.number,
    issue,
    code: signer.sign({ eventId, areaId, slot, orderId: order.orderId, issue }),
  }
}

/** Shows how the venue's tickets will look, and gives the scanner a known code. */
export function testTicketPaper(ofBooks: DocumentVenue, now: string): TicketDocument {
  const venue = { ...ofBooks, language: languageFor('tickets', ofBooks.languages) }
  const { text, longDate, shortDate, timeOfDay } = wordingOf(venue)
  const { ticket, notValid } = text.test
  return {
    venue: { ...venue, note: notValid },
    eventName: ticket,
    byline: '',
    date: longDate(now),
    shortDate: shortDate(now),
    time: timeOfDay(now),
    doors: undefined,
    location: '',
    awayAddress: '',
    areaName: notValid,
    seat: { row: 'A', seat: '1' },
    placeLabel: '',
    ticketName: ticket,
    priceName: notValid,
    price: '',
    orderNumber: '',
    issue: 1,
    code: testTicketCode,
  }
}

/** The last line of a ticket. */
export function footOf({ venue, dates }: TicketDocument): string {
  const { text } = wordingOf(venue)
  return venue.note ?? (dates ? text.admitsEachDate : text.admitsOne)
}

/** A season card's seat and its warning, on one line. */
export const usualPlaceOf = (paper: TicketDocument): string =>
  [whereabouts([paper], paper.venue), paper.warning].filter(Boolean).join(' · ')

/** Once a venue has chosen its country, a ticket's price includes its fees, as the first advertised price must. */
export function printedPrice(
  order: Pick<Order, 'currency'> & Partial<Pick<Order, 'fees'>>,
  lines: readonly TicketLine[],
  paidMinor: number,
  venue: DocumentVenue,
): string {
  const { text, formatMoney } = wordingOf(venue)
  const feeMinor = venue.region ? lines.reduce((all, line) => all + feeOn(line, order.fees ?? []), 0) : 0
  const price = formatMoney(paidMinor + feeMinor, order.currency)
  const withFees = feeMinor > 0 ? text.withFees(price) : price
  return addedTaxMinor(lines) > 0 ? text.plusTax(withFees) : withFees
}
