import { z } from 'zod'
import { id } from '../../base/ids'
import { currency } from '../../base/money'
import { eventStatus, instant } from '../../events/event'
import { newEvent, newPrice } from '../../events/new-event'
import { seatKind } from '../../halls/seat-kind'
import { apiTasks } from '../api-keys'
import { numberInQuery, operation } from './operation'

const listedEvent = z.object({
  eventId: id,
  name: z.string(),
  presenter: z.string().optional(),
  type: z.string(),
  location: z.string(),
  start: instant,
  end: instant.optional(),
  status: eventStatus,
  isOnSale: z.boolean().describe('Whether one of its ticket types can be bought now.'),
  currency,
  left: z.number().describe('Free places.'),
})
export type ListedEvent = z.infer<typeof listedEvent>

const ticketType = z.object({
  ticketType: id,
  name: z.string(),
  note: z.string().optional(),
  isOnSale: z.boolean().describe('Whether its sale is open now.'),
  isSoldOut: z.boolean().describe('None of its places is free.'),
  areaId: id.optional().describe('The standing area that it sells.'),
  zones: z.array(id).optional().describe('The zones whose seats it sells.'),
  perOrder: z.number().optional().describe('How many one order may have.'),
  prices: z
    .array(z.object(newPrice.shape))
    .describe(
      'Without the fee. With `party`, one sum for so many tickets. With `fromCount`, only from so many on.',
    ),
})

const event = listedEvent.extend({
  description: z.string(),
  doors: instant.optional(),
  timeZone: z.string(),
  feeMinor: z.number().describe('Added to each ticket that is not free.'),
  ticketTypes: z.array(ticketType),
})
export type OfferedEvent = z.infer<typeof event>

const seat = z.object({
  slot: z.number(),
  label: z.string(),
  x: z.number(),
  y: z.number(),
  zone: id,
  kind: seatKind,
  viewNote: z.string().optional(),
})

const planArea = z.object({
  areaId: id,
  name: z.string(),
  places: z.number(),
  rows: z
    .array(z.object({ label: z.string(), seats: z.array(seat) }))
    .optional()
    .describe('A standing area has none.'),
})

const position = z.string().describe('Give it as `after` to get what has changed since.')

const availability = z.object({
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
export type Availability = z.infer<typeof availability>

const change = z.object({
  type: z.literal('change'),
  position,
  left: z.number(),
  areas: z.array(z.object({ areaId: id, notFree: z.array(z.number()), free: z.array(z.number()) })),
  isEdited: z.boolean().describe('Its time, status, texts or prices have changed: read the event again.'),
})

/** What a subscriber is sent: a change, or everything again if its position is no longer known. */
const news = z.discriminatedUnion('type', [availability, change])
export type News = z.infer<typeof news>

const whichEvent = z.strictObject({ eventId: id })
const file = (type: string) => z.file().mime(`${type}; charset=utf-8`)
const day = z.iso.date().optional()

export const programmeOperations = {
  listEvents: operation('GET /events', apiTasks, 'The events that are not over, the next one first.')
    .input(
      z.strictObject({
        text: z.string().max(200).default('').describe('Words, or beginnings of words.'),
        type: z.string().max(60).optional(),
        location: z.string().max(120).optional(),
        limit: numberInQuery(1, 5_000).default(500),
      }),
    )
    .output(z.object({ events: z.array(listedEvent) })),
  getEvent: operation('GET /events/{eventId}', apiTasks, 'An event with its ticket types and prices.')
    .input(whichEvent)
    .output(event),
  createEvent: operation('POST /events', ['make-events'], 'Makes an event, as a manager does.')
    .input(newEvent.omit({ slug: true, blocksOf: true }))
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
