import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor } from '../base/money'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { zone } from '../halls/venue'
import { availability } from '../selling/availability'
import { area, event, eventStatus, planVersionId, price, priceKind, ticketType } from './event'
import { eventDetails } from './event-details'
import { venueListsContract } from './lists-contract'
import { newArea, newEvent, newPrice, newStandingArea, newTicketType, ticketTypeWords } from './new-event'
import { productionsContract } from './productions'

export * from './new-event'

/** An event in a manager's list, which includes drafts and past events. */
const managedEvent = z.looseObject({
  eventId: z.string(),
  productionId: z.string().optional(),
  name: z.string(),
  type: z.string(),
  location: z.string(),
  start: z.string(),
  end: z.string().optional(),
  salesFrom: z.string().optional(),
  salesUntil: z.string().optional(),
  status: eventStatus,
  currency: z.string(),
  capacity: z.number(),
  sold: z.number(),
  ...availability.shape,
})
export type ManagedEvent = z.infer<typeof managedEvent>

/** What an event gets from one version of a hall's layout. */
const planChoice = planVersionId.extend({
  hallName: z.string(),
  layoutName: z.string(),
  isPublished: z.boolean(),
  /** The number of seats held back for every performance. */
  heldBack: z.number(),
  /** The hall's licensed capacity, and how many people the plan seats. */
  licence: z.looseObject({ capacity: z.number(), seats: z.number() }).optional(),
  sections: z.array(z.looseObject({ name: z.string(), seats: z.number() })),
  standing: z.array(z.looseObject({ areaId: z.string(), name: z.string(), capacity: z.number() })),
  /** The zones that have seats. */
  zones: z.array(zone.extend({ seats: z.number() })),
})
export type PlanChoice = z.infer<typeof planChoice>

/** When and where an event takes place, and which production it belongs to. */
const scheduled = event
  .pick({
    eventId: true,
    name: true,
    start: true,
    end: true,
    location: true,
    status: true,
    productionId: true,
  })
  .extend({ hallId: id.optional() })
export type Scheduled = z.infer<typeof scheduled>

/** The options available for a new event. */
const eventChoices = z.looseObject({
  /** Absent until the venue has a name and a time zone. No event can be created until then. */
  venueId: z.string().optional(),
  currency: z.string(),
  types: z.array(z.string()),
  locations: z.array(z.string()),
  ticketTypes: z.array(z.string()).default([]),
  /** In the order of the counter's price keys. */
  priceTypes: z.array(priceKind),
  /** The events that are neither over nor cancelled, including drafts, soonest first. */
  schedule: z.array(scheduled).default([]),
  /** Whether the data format version allows more than eight prices, party prices and minimum-quantity prices. */
  hasAllPrices: z.boolean().default(false),
  /** The published version of each layout, plus retired versions still used by events. */
  plans: z.array(planChoice).default([]),
  /** The sections that are not part of any hall's plan. */
  sections: z.array(
    z.looseObject({
      sectionId: z.string(),
      name: z.string(),
      seats: z.number(),
      zones: z.array(z.looseObject({ zone: z.string(), seats: z.number() })),
    }),
  ),
})
export type EventChoices = z.infer<typeof eventChoices>

const ofType = { eventId: id, type: id }
const cannotMake = refusing('NOT_FOUND', 'EDITED_MEANWHILE')

/** Creating and editing events. Creation is idempotent: a repeated call returns the existing record. */
export const makeEventsContract = {
  ...productionsContract,
  ...venueListsContract,

  /** The events that are not in the live list (drafts or past events), latest first. */
  list: reads('manager')
    .input(
      z.strictObject({
        which: z.enum(['drafts', 'over']),
        /** A search query for `eventSeeker`. */
        text: z.string().max(200).optional(),
        offset: z.number().int().min(0).max(1_000_000).default(0),
        limit: z.number().int().min(1).max(100).default(50),
      }),
    )
    .output(z.looseObject({ events: z.array(managedEvent), more: z.boolean() })),
  choices: reads('manager').output(eventChoices),

  /** Creates a whole event in one step. The page generates the ids. */
  create: writes('manager')
    .input(newEvent.extend({ operationId: id, eventId: id }))
    .output(event)
    .errors({ ...cannotMake, ...refusing('IN_THE_PAST', 'LIMIT_EXCEEDED') }),
  /** Changes only the fields that differ between `seen` and `wanted`, so two users can edit different fields at once. */
  edit: writes('manager')
    .input(z.strictObject({ eventId: id, seen: eventDetails, wanted: eventDetails }))
    .output(event)
    .errors({ ...cannotMake, ...refusing('IN_THE_PAST', 'STILL_CLAIMED', 'LIMIT_EXCEEDED', 'NOT_ON_SALE') }),
  /** Removes an event with its areas, ticket types and blocks, if no place is sold, reserved or held. */
  remove: writes('manager')
    .input(z.strictObject({ eventId: id }))
    .output(z.looseObject({}))
    .errors({ ...cannotMake, ...refusing('STILL_CLAIMED', 'EVENT_STAYS', 'REPORTS_NOT_READY') }),

  addArea: writes('manager')
    .input(z.strictObject({ eventId: id, area: newArea }))
    .output(area)
    .errors({ ...cannotMake, ...refusing('NOT_ON_SALE') }),
  renameArea: writes('manager')
    .input(
      z.strictObject({
        eventId: id,
        areaId: id,
        seen: newStandingArea.shape.name,
        wanted: newStandingArea.shape.name,
      }),
    )
    .output(area)
    .errors(cannotMake),
  /** Removes an area, provided that it has no claimed places and no ticket type sells it. */
  removeArea: writes('manager')
    .input(z.strictObject({ eventId: id, areaId: id }))
    .output(z.looseObject({}))
    .errors({ ...cannotMake, ...refusing('STILL_CLAIMED', 'STILL_SOLD_BY', 'LIMIT_EXCEEDED') }),

  addTicketType: writes('manager')
    .input(z.strictObject({ eventId: id, ticketType: newTicketType }))
    .output(ticketType)
    .errors({ ...cannotMake, ...refusing('NOT_ON_SALE', 'LIMIT_EXCEEDED') }),
  editTicketType: writes('manager')
    .input(z.strictObject({ ...ofType, seen: ticketTypeWords, wanted: ticketTypeWords }))
    .output(ticketType)
    .errors(cannotMake),
  /** Sets the order of the ticket types at the counter; types that are not listed come last. */
  orderTicketTypes: writes('manager')
    .input(z.strictObject({ eventId: id, types: z.array(id).min(1).max(500) }))
    .output(z.array(ticketType))
    .errors({ ...cannotMake, ...refusing('LIMIT_EXCEEDED') }),
  /** Removes a ticket type that has no claimed places. */
  removeTicketType: writes('manager')
    .input(z.strictObject(ofType))
    .output(z.looseObject({}))
    .errors({ ...cannotMake, ...refusing('STILL_CLAIMED') }),
  addPrice: writes('manager')
    .input(z.strictObject({ ...ofType, price: newPrice }))
    .output(ticketType)
    .errors({ ...cannotMake, ...refusing('LIMIT_EXCEEDED') }),
  /** Stops offering a price; held and sold tickets keep it. The last price cannot be removed. */
  removePrice: writes('manager')
    .input(z.strictObject({ ...ofType, priceType: price.shape.priceType, seenMinor: amountMinor }))
    .output(ticketType)
    .errors({ ...cannotMake, ...refusing('LIMIT_EXCEEDED') }),
}
