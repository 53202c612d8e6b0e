import { languageFor } from '#shared/base/venue-languages'
import { testTicketCode } from '#shared/codes/ticket-code'
import type { Event } from '#shared/events/event'
import type { EventField } from '#shared/events/event-details'
import type { EventPlace } from '#shared/events/place'
import { seatOf } from '#shared/halls/place-label'
import { seatOnPaper } from '#shared/moves/moved-tickets'
import type { Order, TicketLine } from '#shared/orders/order'
import type { Signer } from '../../codes'
import { whereabouts } from './places'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

/** The text of one ticket. The roll and the PDF each have their own layout. */
export interface TicketDocument {
  venue: DocumentVenue
  eventName: string
  /** The line above the event's name; may be empty. */
  byline: string
  date: string
  /** Date and time in few letters, for the stub. */
  shortDate: string
  time: string
  /** When the doors open, where the event says so. */
  doors: string | undefined
  /** The hall or other place; empty where the event is gone. */
  location: string
  /** Street and town of a place away from the venue; else empty. */
  awayAddress: string
  areaName: string
  /** Printed in large letters. Without a seat, the area is printed large instead. */
  seat: { row: string; seat: string } | undefined
  /** A place that is neither a row's seat nor just the area: in large letters, too. */
  placeLabel: string
  /** The door that leads to the place. */
  door?: string | undefined
  /** Says that the view is restricted, and why. */
  warning?: string | undefined
  ticketName: string
  priceName: string
  price: string
  orderNumber: string
  /** For a season card: a line for each of its dates. `time` then says how many they are. */
  dates?: string[]
  /** 1 for the first paper. Above that the paper says that it is a reprint. */
  issue: number
  /** What the QR code says, signed. A blank ticket's is empty, and is not drawn. */
  code: string
}

/** The event as it is now; nothing where it is gone. */
type EventFacts = Partial<Pick<Event, EventField>>

/** How each field of an event comes onto its tickets. A function gives the field's words in the byline. */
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
  currency: 'own-place',
}

/** What a ticket says of its event's place. Away from the venue, the venue's street would mislead the guest. */
export function locatedAt(
  place: EventPlace | undefined,
  venue: DocumentVenue,
): Pick<TicketDocument, 'venue' | 'location' | 'awayAddress'> {
  const location = place ? wordingOf(venue).named(place.name) : ''
  if (!place || place.houseName) return { venue, location, awayAddress: '' }
  return { venue: { ...venue, address: undefined }, location, awayAddress: place.addressLine }
}

/** The ticket of one line of an order. `signer` belongs to the printing terminal. */
export function ticketPaper(
  order: Pick<Order, 'orderId' | 'number' | 'currency' | 'moves' | 'guestOf'>,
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
  const { text, formatMoney, named, longDate, shortDate, timeOfDay } = wordingOf(venue)
  const { eventId, issue = 1 } = line
  // A moved ticket keeps its code until it is reissued: the code of its new seat may be on another guest's paper.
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
    warning:
      line.seatKind === 'restricted-view'
        ? text.restrictedView(line.viewNote && named(line.viewNote))
        : undefined,
    ticketName: named(line.ticketName),
    priceName: order.guestOf !== undefined && paidMinor === 0 ? text.complimentary : named(line.priceName),
    price: formatMoney(paidMinor, order.currency),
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

/** A season card's seat and its warning, in one line. */
export const usualPlaceOf = (paper: TicketDocument): string =>
  [whereabouts([paper], paper.venue), paper.warning].filter(Boolean).join(' · ')
