import { z } from 'zod'
import { id } from '../base/ids'
import { amountMinor, priceMinor } from '../base/money'
import { feedOf, reads, resume, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { standingArea } from '../halls/plan'
import { fixture, stage, zone } from '../halls/venue'
import { holdRules } from '../house-seats/rules-shape'
import { availability } from '../selling/availability'
import { blockWhy } from '../selling/block'
import { slotState } from '../selling/occupancy'
import { area, event, eventStatus, price, reasonForGuests, ticketType } from './event'
import { makeEventsContract } from './make-events'

/** A row of the events list, with its availability. */
export const eventSummary = z.looseObject({
  eventId: z.string(),
  productionId: z.string().optional(),
  name: z.string(),
  presenter: z.string().optional(),
  type: z.string(),
  location: z.string(),
  start: z.string(),
  end: z.string().optional(),
  salesFrom: z.string().optional(),
  salesUntil: z.string().optional(),
  /** The start time before the last postponement. */
  postponedFrom: z.string().optional(),
  status: eventStatus,
  currency: z.string(),
  /** The lowest full price, even if that price is sold out. */
  fromMinor: z.number().optional(),
  capacity: z.number(),
  ...availability.shape,
  sold: z.number(),
  /** Absent if nothing is reserved. */
  reserved: z.number().optional(),
  held: z.number(),
  blocked: z.number(),
})
export type EventSummary = z.infer<typeof eventSummary>

/** An event's public details. The schema strips all other summary fields, such as the number sold. */
const announcedEvent = z.object(
  eventSummary.pick({
    eventId: true,
    name: true,
    type: true,
    location: true,
    start: true,
    end: true,
    salesUntil: true,
    status: true,
    left: true,
    access: true,
    postponedFrom: true,
  }).shape,
)
export type AnnouncedEvent = z.infer<typeof announcedEvent>

const listFeedOf = <Row extends z.ZodType>(row: Row) =>
  feedOf(
    z.looseObject({ events: z.array(row) }),
    z.looseObject({ changed: z.array(row), removed: z.array(z.string()) }),
  )

/** One area of an event's inventory: its details, seat positions and slot states (`states`: shared/selling/occupancy). */
const inventoryArea = z.looseObject({
  area,
  /**
   * The section as a JSON string (shared/halls/venue), so that the page processes 50,000 seats only once, for layout. If
   * it were an object, every intermediate layer would traverse it, which takes half a second.
   */
  sectionJson: z.string().optional(),
  states: z.string(),
  /** The id of the holding terminal, for each `held` slot. */
  holders: z.record(z.string(), z.string()),
  /** The reason for each blocked slot. Omitted if nothing is blocked, or no reason can be read. */
  blocks: z.record(z.string(), blockWhy).optional(),
})
export type InventoryArea = z.infer<typeof inventoryArea>

export const inventory = z.looseObject({
  event,
  stages: z.array(stage),
  /** These three fields come from the event's plan, if it has one. */
  zones: z.array(zone).optional(),
  standing: z.array(standingArea).optional(),
  fixtures: z.array(fixture).optional(),
  ticketTypes: z.array(ticketType),
  /** The venue's list of price types, in the order of their keys. */
  priceTypes: z.array(price.pick({ priceType: true, name: true })).optional(),
  /** Absent until a manager changes the rules. */
  holdRules: holdRules.optional(),
  areas: z.array(inventoryArea),
})
export type Inventory = z.infer<typeof inventory>

/**
 * The changes in one revision: each edited record in full, and `[slot, state, detail?]` entries grouped by area. `detail`
 * is a hold's terminal or a block's reason.
 */
export const inventoryChange = z.looseObject({
  event: event.optional(),
  ticketTypes: z.array(ticketType).optional(),
  slots: z
    .record(
      z.string(),
      z.array(z.tuple([z.number(), z.enum(slotState), z.union([z.string(), blockWhy]).optional()])),
    )
    .optional(),
})
export type InventoryChange = z.infer<typeof inventoryChange>

const find = z.strictObject({
  /** Whole words or prefixes. */
  text: z.string().max(200).default(''),
  type: z.string().max(60).optional(),
  location: z.string().max(120).optional(),
  withTicketsLeft: z.boolean().default(false),
  limit: z.number().int().min(1).max(500).default(200),
})

const limit = z.number().int().min(1).nullable()
const capacity = z.number().int().min(0).max(1_000_000)

/** When two users change the same value concurrently, the second gets `EDITED_MEANWHILE`. */
const cannotEdit = refusing('NOT_FOUND', 'EDITED_MEANWHILE')
/** For edits that write all of an event's ticket types. These can also fail because there are too many types. */
const cannotEditAll = { ...cannotEdit, ...refusing('LIMIT_EXCEEDED') }

/** Events, their availability, and the edits that a manager can make while they are on sale. */
export const eventsContract = {
  ...makeEventsContract,

  /** A live feed of all events that have not ended. */
  feed: reads('cashier').input(z.strictObject({ resume })).output(listFeedOf(eventSummary)),
  /** The same events as `feed`, without sales figures, for the screens that need no sign-in. */
  programme: reads('anyone').input(z.strictObject({ resume })).output(listFeedOf(announcedEvent)),
  /** A live feed of one event's inventory. */
  inventory: reads('cashier')
    .input(z.strictObject({ eventId: id, resume }))
    .output(feedOf(inventory, inventoryChange))
    .errors(refusing('NOT_FOUND')),
  /** The ids of matching events, best first. `why` contains the matching words if they are not visible in the events list. */
  search: reads('cashier')
    .input(find)
    .output(
      z.looseObject({
        eventIds: z.array(z.string()),
        why: z.record(z.string(), z.string()).default({}),
      }),
    ),

  /** `seenMinor`: the price that the editor saw. */
  setPrice: writes('manager')
    .input(
      z.strictObject({
        eventId: id,
        type: id,
        priceType: id,
        priceMinor,
        seenMinor: amountMinor,
      }),
    )
    .output(ticketType)
    .errors(cannotEdit),
  /** Sets the per-order limit for a ticket type. `null` means no limit. */
  setLimit: writes('manager')
    .input(z.strictObject({ eventId: id, type: id, perOrder: limit, seenPerOrder: limit }))
    .output(ticketType)
    .errors(cannotEdit),
  /** Opens or closes sales for a whole event. */
  setEventState: writes('manager')
    .input(z.strictObject({ eventId: id, state: z.enum(['on-sale', 'closed']) }))
    .output(event)
    .errors({ ...cannotEditAll, ...refusing('NOT_ON_SALE') }),
  /** Resizes a standing area, but not below the number of its claimed places. */
  setCapacity: writes('manager')
    .input(z.strictObject({ eventId: id, areaId: id, capacity, seenCapacity: capacity }))
    .output(area)
    .errors({ ...cannotEditAll, ...refusing('CAPACITY_CLAIMED') }),
  /**
   * Stops sales immediately and empties any baskets that hold the event's tickets, so that they cannot be paid for.
   * Orders are refunded afterwards, and the event's `cancellation.done` is set when the refunds are finished. Calling
   * this again resumes the refunds on this terminal.
   */
  cancel: writes('manager')
    .input(z.strictObject({ eventId: id, reason: reasonForGuests.optional() }))
    .output(event)
    .errors(cannotEditAll),
}
