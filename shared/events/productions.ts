import { z } from 'zod'
import { id } from '../base/ids'
import { currency } from '../base/money'
import { writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { event } from './event'
import { eventDetails } from './event-details'
import { newEvent, newPrice, newTicketType } from './new-event'
import { performancesAtMost } from './schedule'

const { name, presenter, type, description } = eventDetails.shape

/** The texts that the performances of a production share. */
export const productionWords = z.strictObject({ name, presenter, type, description })

/** A price that is set, or removed where there is no `price`. */
const priceChange = z.strictObject({ type: id, priceType: id, price: newPrice.optional() })
export type PriceChange = z.infer<typeof priceChange>

/** Short enough to begin the ids of its performances. */
const productionId = id.max(80)
const eventIds = z.array(id).max(10 * performancesAtMost)
const cannotEdit = refusing('NOT_FOUND', 'EDITED_MEANWHILE', 'LIMIT_EXCEEDED')

/**
 * A production is the events that share a `productionId`. Each performance is changed in transactions of its own. After
 * a failure, the same call does the rest and repeats nothing.
 */
export const productionsContract = {
  /** Creates a performance, unless the production has one with this start. Answers with that one then. */
  addPerformance: writes('manager')
    .input(newEvent.extend({ productionId }))
    .output(event)
    .errors({ ...cannotEdit, ...refusing('IN_THE_PAST') }),
  /** Makes these events performances of the production, unless they belong to one already. */
  joinProduction: writes('manager')
    .input(z.strictObject({ productionId, eventIds }))
    .output(z.looseObject({}))
    .errors(cannotEdit),
  /** Gives these texts to all performances that have not begun, and to their ticket types. */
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
   * Gives these prices and new ticket types to the chosen performances. Held, reserved and sold tickets keep their price.
   * `skipped` names those that are over or cancelled, have another currency, or have other ticket types or zones.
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
