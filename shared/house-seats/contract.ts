import { z } from 'zod'
import { id } from '../base/ids'
import { reads, writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { namedPlace } from '../orders/order'
import { blockTerms, blockWhy, slotRange } from '../selling/block'
import { cannotTakeBlocks, stepOnSlots } from '../selling/blocks-contract'
import { longestName, placesOfGuest } from './guest-cells'
import { guestsAtOnce } from './guest-lines'
import { ruledKinds } from './rules'
import { holdRules } from './rules-shape'

/** The places of a performance that are blocked on the same terms. `due`: those that its kind's rule would let go now. */
const hold = z.looseObject({ why: blockWhy, ranges: z.array(slotRange), due: z.array(slotRange) })
export type HouseSeatHold = z.infer<typeof hold>

const houseSeatsOfEvent = z.looseObject({
  holds: z.array(hold),
  rules: holdRules,
  /** How many other performances of its run are still to come. */
  otherDates: z.number(),
  /** The agencies whose final list is not in. */
  awaited: z.array(z.string()).optional(),
})
export type HouseSeatsOfEvent = z.infer<typeof houseSeatsOfEvent>

/** For each other performance of a run: how many of the places the step has reached. */
const inRun = z.looseObject({
  dates: z.array(
    z.looseObject({
      start: instant,
      count: z.number(),
      /** The labels of the named seats that it has not reached. */
      missing: z.array(z.string()).optional(),
      /** After a release: how many places the hold still has. */
      left: z.number().optional(),
      /** The date was left out, because the hold would be over there already. */
      isOver: z.boolean().optional(),
    }),
  ),
})
export type InRun = z.infer<typeof inRun>

const guest = z.looseObject({
  orderId: id,
  name: z.string(),
  host: z.string(),
  /** Who made the list. */
  byName: z.string(),
  places: z.array(namedPlace),
  isFree: z.boolean(),
  /** Places that come back would go on sale: their hold is over, or ends within a minute. */
  isHoldOver: z.boolean().optional(),
  /** How many of its places would be held again. After an exchange, that may be only some. */
  heldAgain: z.number().optional(),
  /** Places that come back would be held again, although their hold is due for release. */
  isHoldDue: z.boolean().optional(),
  /** How many of them a door has let in. */
  came: z.number().optional(),
})
export type Guest = z.infer<typeof guest>

const name = z.string().trim().max(longestName)
const ofEvent = z.strictObject({ eventId: id })

/** House seats and guest lists. Single blocks are made, sold and lifted through `blocks`. */
export const houseSeatsContract = {
  list: reads('cashier').input(ofEvent).output(houseSeatsOfEvent).errors(refusing('NOT_FOUND')),
  setRules: writes('manager')
    .input(
      z.strictObject({
        operationId: id,
        seen: holdRules,
        wanted: holdRules.refine(
          rules => new Set(ruledKinds.map(kind => rules[kind].letter)).size === ruledKinds.length,
          'has a letter twice',
        ),
      }),
    )
    .output(z.looseObject({}))
    .errors(refusing('EDITED_MEANWHILE')),
  /** Blocks these places, where they are free, in the run's other performances. `releaseAt` keeps its distance to the start. */
  blockInRun: writes('manager')
    .input(stepOnSlots.extend(blockTerms.shape))
    .output(inRun)
    .errors(refusing('NOT_FOUND', 'SEAT_TAKEN', 'IN_THE_PAST', 'LIMIT_EXCEEDED', 'EDITED_MEANWHILE')),
  /** Gives these places new terms in the run's other performances, where they are blocked as one of `like`. `isWhole` changes all that is blocked so. */
  changeInRun: writes('manager')
    .input(stepOnSlots.extend({ ...blockTerms.shape, like: z.array(blockWhy).min(1), isWhole: z.boolean() }))
    .output(inRun)
    .errors(refusing('NOT_FOUND', 'NOT_BLOCKED', 'IN_THE_PAST', 'EDITED_MEANWHILE')),
  /** Frees these places in the run's other performances, where they are blocked as this kind and for this holder. `isWhole` frees all that is blocked so. */
  unblockInRun: writes('manager')
    .input(stepOnSlots.extend({ like: blockWhy, isWhole: z.boolean().optional() }))
    .output(inRun)
    .errors(refusing('NOT_FOUND', 'NOT_BLOCKED', 'EDITED_MEANWHILE')),

  /** From A to Z. */
  guests: reads('cashier')
    .input(ofEvent)
    .output(z.looseObject({ guests: z.array(guest) })),
  /**
   * Gives each name an order of free tickets on places of one hold. A name that the list has already gets only the places that it lacks, so a
   * list that was cut short is simply sent again. With too few places, nobody is added.
   */
  addGuests: writes('manager')
    .input(
      ofEvent.extend({
        from: blockWhy,
        /** Why the tickets are free, as reports show it. */
        reason: name.min(1),
        guests: z
          .array(
            z.strictObject({
              name: name.min(1),
              count: z.number().int().min(1).max(placesOfGuest),
              host: name,
            }),
          )
          .min(1)
          .max(guestsAtOnce),
      }),
    )
    .output(
      z.looseObject({
        added: z.number(),
        known: z.number(),
        /** Those who were on the list, and got further places. */
        grown: z.array(z.string()),
        /** Those who have more places than this list gives them. */
        differing: z.array(z.string()),
        apart: z.array(z.string()),
      }),
    )
    .errors({
      ...cannotTakeBlocks,
      ...refusing('TOO_FEW_HELD', 'ORDER_ABANDONED', 'DISK_FAILED', 'PRICE_NOT_MET'),
    }),
}
