import { z } from 'zod'
import { id } from '../../base/ids'
import { currency } from '../../base/money'
import { eventStatus, instant, ticketTypesAtMost } from '../../events/event'
import { eventDetails } from '../../events/event-details'
import { newEvent, newPrice, newTicketType } from '../../events/new-event'
import { seatKind } from '../../halls/seat-kind'
import { apiTasks } from '../api-keys'
import { givenInstant, numberInQuery, operation } from './operation'

const listedEvent = z
  .object({
    eventId: id,
    name: z.string(),
    presenter: z.string().optional(),
    type: z.string(),
    location: z.string(),
    address: z
      .object({ street: z.string(), postalCode: z.string(), city: z.string(), state: z.string().optional() })
      .optional()
      .describe('The address of the location, if the venue has entered one.'),
    url: z.string().optional().describe('The event’s web page, if the venue has a public address.'),
    start: instant,
    end: instant.optional(),
    status: eventStatus,
    isOnSale: z
      .boolean()
      .describe(
        'Whether any of the event’s ticket types is currently on sale. The event may still be sold out; see `left`.',
      ),
    currency,
    left: z.number().describe('The number of available seats.'),
    fromMinor: z
      .number()
      .optional()
      .describe('The lowest price available to everyone, including the fee. Omitted if none is left.'),
  })
  .meta({ title: 'ListedEvent' })
export type ApiListedEvent = z.infer<typeof listedEvent>

const price = z
  .object({
    ...newPrice.shape,
    needsProof: z.boolean().describe('Only for eligible customers, such as children or carers.'),
  })
  .meta({ title: 'Price' })

const ticketType = z
  .object({
    ticketType: id,
    name: z.string(),
    note: z.string().optional(),
    isOnSale: z.boolean().describe('Whether this ticket type is currently on sale.'),
    isSoldOut: z.boolean().describe('Whether this ticket type is sold out.'),
    left: z.number().describe('The number of available seats. Another ticket type may cover the same seats.'),
    areaId: id.optional().describe('The standing area that this ticket type covers.'),
    zones: z.array(id).optional().describe('The seating zones that this ticket type covers.'),
    perOrder: z.number().optional().describe('The maximum number of tickets per order.'),
    prices: z
      .array(price)
      .describe(
        'Prices exclude the fee. With `party`, the price is the total for that many tickets. With `fromCount`, it requires at least that many tickets.',
      ),
  })
  .meta({ title: 'TicketType' })
export type OfferedType = z.infer<typeof ticketType>

const event = listedEvent
  .extend({
    description: z.string(),
    doors: instant.optional(),
    timeZone: z.string(),
    feeMinor: z
      .number()
      .describe('The fees added to every ticket except free ones. Any added tax is in the hold’s total.'),
    ticketTypes: z.array(ticketType),
  })
  .meta({ title: 'Event' })
export type OfferedEvent = z.infer<typeof event>

const seat = z
  .object({
    slot: z.number(),
    label: z.string(),
    x: z.number(),
    y: z.number(),
    zone: id,
    kind: seatKind,
    viewNote: z.string().optional(),
  })
  .meta({ title: 'Seat' })

const planArea = z
  .object({
    areaId: id,
    name: z.string(),
    places: z.number(),
    rows: z
      .array(z.object({ label: z.string(), seats: z.array(seat) }))
      .optional()
      .describe('Standing areas have none.'),
  })
  .meta({ title: 'Area' })

const position = z.string().describe('Pass this as `after` to get later changes.')

const availability = z
  .object({
    type: z.literal('availability'),
    position,
    left: z.number(),
    areas: z.array(
      z.object({
        areaId: id,
        notFree: z
          .string()
          .describe(
            'Base64. A slot is unavailable if `bytes[slot >> 3] >> (slot & 7) & 1`. Slots past the end are available.',
          ),
      }),
    ),
  })
  .meta({ title: 'Availability' })
export type Availability = z.infer<typeof availability>

const change = z
  .object({
    type: z.literal('change'),
    position,
    left: z.number(),
    areas: z.array(z.object({ areaId: id, notFree: z.array(z.number()), free: z.array(z.number()) })),
    isEdited: z
      .boolean()
      .describe('The event’s time, status, text or prices have changed. Fetch the event again.'),
  })
  .meta({ title: 'AvailabilityChange' })

/** A message to a subscriber: a change, or a full snapshot if the subscriber's position is no longer known. */
const news = z.discriminatedUnion('type', [availability, change])
export type ProgrammeUpdate = z.infer<typeof news>

const whichEvent = z.strictObject({ eventId: id })
const file = (type: string) => z.file().mime(`${type}; charset=utf-8`)
const day = z.iso.date().optional()
const dayOrInstant = z
  .union(
    [z.iso.date({ abort: true }), givenInstant],
    'needs a day such as 2027-01-21, or an instant such as 2027-01-21T19:00:00%2B01:00',
  )
  .optional()

const givenEvent = newEvent
  .omit({ slug: true, blocksOf: true })
  .extend({
    details: eventDetails.safeExtend({
      start: givenInstant,
      end: givenInstant.nullable().default(null),
      doors: givenInstant.nullable(),
      salesFrom: givenInstant.nullable(),
      salesUntil: givenInstant.nullable(),
      onlineFrom: givenInstant.nullish(),
      onlineUntil: givenInstant.nullish(),
    }),
    ticketTypes: z
      .array(newTicketType.extend({ validOn: z.array(givenInstant).max(62).optional() }))
      .max(ticketTypesAtMost),
  })
  .meta({ title: 'NewEvent' })

export const programmeOperations = {
  listEvents: operation('GET /events', apiTasks, 'Lists events that have not ended, earliest first.')
    .input(
      z.strictObject({
        text: z.string().max(200).default('').describe('Whole words or word prefixes to search for.'),
        type: z.string().max(60).optional(),
        location: z.string().max(120).optional(),
        from: dayOrInstant.describe(
          'Only events on or after this date (in the venue’s time zone) or timestamp.',
        ),
        until: dayOrInstant.describe('Only events that start on or before this date or timestamp.'),
        limit: numberInQuery(1, 5_000).default(500),
        after: z.string().max(200).optional().describe('The `next` value from the previous response.'),
      }),
    )
    .output(
      z.object({
        events: z.array(listedEvent),
        next: z
          .string()
          .optional()
          .describe('Present if there are more than `limit` events. Pass it as `after`.'),
      }),
    ),
  getEvent: operation('GET /events/{eventId}', apiTasks, 'Returns an event with its ticket types and prices.')
    .input(whichEvent)
    .output(event),
  createEvent: operation(
    'POST /events',
    ['make-events'],
    'Creates an event, following the same rules as for a manager.',
  )
    .input(givenEvent)
    .output(z.object({ eventId: id })),
  getPlan: operation('GET /events/{eventId}/plan', apiTasks, 'Returns the event’s areas, rows and seats.')
    .input(whichEvent)
    .output(z.object({ areas: z.array(planArea) })),
  getAvailability: operation(
    'GET /events/{eventId}/availability',
    apiTasks,
    'Returns the seats that are unavailable.',
  )
    .input(whichEvent)
    .output(availability),
  getChanges: operation(
    'GET /events/{eventId}/changes',
    apiTasks,
    'Returns the changes since a position, waiting for the next change if there are none.',
  )
    .input(whichEvent.extend({ after: z.string().max(120), waitSeconds: numberInQuery(0, 55).default(25) }))
    .output(news),

  getCalendar: operation('GET /feeds/events.ics', apiTasks, 'Returns the programme as a calendar feed.')
    .input(z.strictObject({}))
    .output(file('text/calendar')),
  getStructuredData: operation(
    'GET /feeds/events.jsonld',
    apiTasks,
    'Returns the programme as schema.org data.',
  )
    .input(z.strictObject({}))
    .output(file('application/ld+json')),
  getSales: operation(
    'GET /feeds/sales.csv',
    ['read-sales'],
    'Returns the sales from all tills for use in a spreadsheet.',
  )
    .input(
      z.strictObject({
        by: z.enum(['event', 'ticket-type', 'day', 'order']).default('event'),
        from: day.describe('The first business day.'),
        until: day.describe('The last business day.'),
        eventId: id.optional(),
        decimals: z
          .enum(['point', 'comma'])
          .default('point')
          .describe('With `comma`, cells are separated by semicolons.'),
      }),
    )
    .output(file('text/csv')),
}
