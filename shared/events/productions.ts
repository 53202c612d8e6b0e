import { z } from 'zod'
import { id } from '../base/ids'
import { currency } from '../base/money'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { availability } from '../selling/availability'
import { event, instant, ticketType } from './event'
import { eventDetails } from './event-details'
import { newEvent, newPrice, newTicketType } from './new-event'
import { closesMinutesAtMost, doorsMinutesAtMost, performancesAtMost } from './schedule'

const { name, presenter, type, description } = eventDetails.shape

/** The texts that the performances of a production share. */
export const productionWords = z.strictObject({ name, presenter, type, description })

/** A price to set, or to remove if `price` is absent. */
const priceChange = z.strictObject({ type: id, priceType: id, price: newPrice.optional() })
export type PriceChange = z.infer<typeof priceChange>

/** A performance on its production's page. */
const productionDate = event
  .pick({
    eventId: true,
    start: true,
    end: true,
    doors: true,
    salesFrom: true,
    salesUntil: true,
    onlineFrom: true,
    location: true,
    status: true,
    currency: true,
  })
  .extend({
    capacity: z.number(),
    sold: z.number(),
    ...availability.shape,
    /** Unclaimed places that no ticket type covers. */
    unpriced: z.number().optional(),
    /** The date is neither over nor cancelled, so changes to the production apply to it. */
    isOpen: z.boolean(),
  })
export type ProductionDate = z.infer<typeof productionDate>

/** The prices that some performances share. */
const priceList = z.looseObject({
  eventIds: z.array(id),
  currency,
  tickets: z.array(ticketType.pick({ type: true, name: true, prices: true })),
})
export type PriceList = z.infer<typeof priceList>

const production = z.looseObject({
  productionId: id,
  /** The name of the production's next performance or, if there is none, its last. */
  name: z.string(),
  /** All dates, earliest first. */
  dates: z.array(productionDate),
  /** The price lists of the open dates, or of all dates if none is open. Most used first. */
  priceLists: z.array(priceList),
  /** Standalone events with the same name. */
  namesakes: z.array(event.pick({ eventId: true, start: true, location: true })),
})
export type Production = z.infer<typeof production>

/** The times shared by a run. An absent field is left unchanged, and `null` means the `eventDetails` default. */
const runTimes = z
  .strictObject({
    salesFrom: instant.nullable(),
    onlineFrom: instant.nullable(),
    doorsMinutesBefore: z.number().int().min(0).max(doorsMinutesAtMost).nullable(),
    /** If negative, sales close after the start. */
    closesMinutesBefore: z.number().int().min(-closesMinutesAtMost).max(closesMinutesAtMost).nullable(),
  })
  .partial()
export type RunTimes = z.infer<typeof runTimes>

const productionId = id
const eventIds = z.array(id).max(10 * performancesAtMost)
const cannotEdit = refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'LIMIT_EXCEEDED')

/**
 * A production is the set of events with the same `productionOf`. Each performance is updated in its own transactions.
 * After a failure, retrying the call finishes the rest without repeating anything.
 */
export const productionsContract = {
  production: reads('manager')
    .input(z.strictObject({ productionId }))
    .output(production)
    .errors(refusing('NOT_FOUND')),
  /**
   * Applies these times to all performances that are neither over nor cancelled. Performances whose sales would close
   * before they open are left unchanged, and their start times are returned in `skipped`.
   */
  timeProduction: writes('manager')
    .input(z.strictObject({ productionId, times: runTimes }))
    .output(z.looseObject({ skipped: z.array(instant) }))
    .errors(cannotEdit),
  /** Creates a performance, or returns the production's existing one with the same start. */
  addPerformance: writes('manager')
    .input(newEvent.extend({ productionId }))
    .output(event)
    .errors({ ...cannotEdit, ...refusing('IN_THE_PAST') }),
  /** Adds these events to the production, except those that already belong to a production with other dates. */
  joinProduction: writes('manager')
    .input(z.strictObject({ productionId, eventIds }))
    .output(z.looseObject({}))
    .errors(cannotEdit),
  /** Turns these performances of the production into standalone events. */
  leaveProduction: writes('manager')
    .input(z.strictObject({ productionId, eventIds }))
    .output(z.looseObject({}))
    .errors(cannotEdit),
  /** Applies these texts to all performances that have not begun, and to their ticket types. */
  editProduction: writes('manager')
    .input(
      z.strictObject({
        productionId,
        words: productionWords.partial(),
        tickets: z.array(newTicketType.pick({ name: true, note: true }).partial().extend({ type: id })),
      }),
    )
    .output(z.looseObject({}))
    .errors(cannotEdit),
  /**
   * Applies these prices and new ticket types to the chosen performances. Held, reserved and sold tickets keep their
   * price. `skipped` lists performances that are over or cancelled, or that have a different currency, ticket types or
   * zones.
   */
  priceProduction: writes('manager')
    .input(
      z.strictObject({
        productionId,
        eventIds,
        currency,
        prices: z.array(priceChange),
        newTickets: z.array(newTicketType),
      }),
    )
    .output(z.looseObject({ skipped: z.array(z.string()) }))
    .errors(cannotEdit),
}
