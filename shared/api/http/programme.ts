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
      .object({ street: z.string(), postalCode: z.string(), city: z.string() })
      .optional()
      .describe('Of the location, where the house has given it.'),
    url: z.string().optional().describe('Its page, if the house has a public address.'),
    start: instant,
    end: instant.optional(),
    status: eventStatus,
    isOnSale: z
      .boolean()
      .describe(
        'Whether the sale of one of its ticket types is open now. It may still be sold out: see `left`.',
      ),
    currency,
    left: z.number().describe('Free places.'),
    fromMinor: z
      .number()
      .optional()
      .describe('The lowest price that anybody can have, with the fee. Absent if none is left.'),
  })
  .meta({ title: 'ListedEvent' })
export type ListedEvent = z.infer<typeof listedEvent>

const price = z
  .object({
    ...newPrice.shape,
    needsProof: z.boolean().describe('Only for those who are eligible, such as a child or a carer.'),
  })
  .meta({ title: 'Price' })

const ticketType = z
  .object({
    ticketType: id,
    name: z.string(),
    note: z.string().optional(),
    isOnSale: z.boolean().describe('Whether its sale is open now.'),
    isSoldOut: z.boolean().describe('None of its places is free.'),
    left: z.number().describe('Its free places. Another ticket type may sell the same ones.'),
    areaId: id.optional().describe('The standing area that it sells.'),
    zones: z.array(id).optional().describe('The zones whose seats it sells.'),
    perOrder: z.number().optional().describe('How many one order may have.'),
    prices: z
      .array(price)
      .describe(
        'Without the fee. With `party`, one sum for so many tickets. With `fromCount`, only from so many on.',
      ),
  })
  .meta({ title: 'TicketType' })
export type OfferedType = z.infer<typeof ticketType>

const event = listedEvent
  .extend({
    description: z.string(),
    doors: instant.optional(),
    timeZone: z.string(),
    feeMinor: z.number().describe('Added to each ticket that is not free.'),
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
      .describe('A standing area has none.'),
  })
  .meta({ title: 'Area' })

const position = z.string().describe('Give it as `after` to get what has changed since.')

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
            'Base64. A slot is not free if `bytes[slot >> 3] >> (slot & 7) & 1`. Slots past the end are free.',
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
    isEdited: z.boolean().describe('Its time, status, texts or prices have changed: read the event again.'),
  })
  .meta({ title: 'AvailabilityChange' })

/** What a subscriber is sent: a change, or everything again if its position is no longer known. */
const news = z.discriminatedUnion('type', [availability, change])
export type News = z.infer<typeof news>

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
    }),
    ticketTypes: z
      .array(newTicketType.extend({ validOn: z.array(givenInstant).max(62).optional() }))
      .max(ticketTypesAtMost),
  })
  .meta({ title: 'NewEvent' })

export const programmeOperations = {
  listEvents: operation('GET /events', apiTasks, 'The events that are not over, the next one first.')
    .input(
      z.strictObject({
        text: z.string().max(200).default('').describe('Words, or beginnings of words.'),
        type: z.string().max(60).optional(),
        location: z.string().max(120).optional(),
        from: dayOrInstant.describe('Only events on or after this day of the house, or this instant.'),
        until: dayOrInstant.describe('Only events that begin on or before it.'),
        limit: numberInQuery(1, 5_000).default(500),
        after: z.string().max(200).optional().describe('The last answer’s `next`.'),
      }),
    )
    .output(
      z.object({
        events: z.array(listedEvent),
        next: z.string().optional().describe('There are more than `limit`. Give it as `after`.'),
      }),
    ),
  getEvent: operation('GET /events/{eventId}', apiTasks, 'An event with its ticket types and prices.')
    .input(whichEvent)
    .output(event),
  createEvent: operation('POST /events', ['make-events'], 'Makes an event, as a manager does.')
    .input(givenEvent)
    .output(z.object({ eventId: id })),
  getPlan: operation('GET /events/{eventId}/plan', apiTasks, 'Its areas, rows and seats.')
    .input(whichEvent)
    .output(z.object({ areas: z.array(planArea) })),
  getAvailability: operation('GET /events/{eventId}/availability', apiTasks, 'The places that are not free.')
    .input(whichEvent)
    .output(availability),
  getChanges: operation(
    'GET /events/{eventId}/changes',
    apiTasks,
    'What has changed since a position. It waits for the next change.',
  )
    .input(whichEvent.extend({ after: z.string().max(120), waitSeconds: numberInQuery(0, 55).default(25) }))
    .output(news),

  getCalendar: operation('GET /feeds/events.ics', apiTasks, 'The programme for a calendar.')
    .input(z.strictObject({}))
    .output(file('text/calendar')),
  getStructuredData: operation('GET /feeds/events.jsonld', apiTasks, 'The programme in schema.org’s terms.')
    .input(z.strictObject({}))
    .output(file('application/ld+json')),
  getSales: operation('GET /feeds/sales.csv', ['read-sales'], 'The sales of all tills, for a spreadsheet.')
    .input(
      z.strictObject({
        by: z.enum(['event', 'ticket-type', 'day', 'order']).default('event'),
        from: day.describe('The first business day.'),
        until: day.describe('The last one.'),
        eventId: id.optional(),
        decimals: z
          .enum(['point', 'comma'])
          .default('point')
          .describe('With `comma`, semicolons separate the cells.'),
      }),
    )
    .output(file('text/csv')),
}
