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

/**
 * A performance's places that are blocked on the same terms. `due` lists those that are now due for release under the
 * rule for their kind.
 */
const hold = z.looseObject({ why: blockWhy, ranges: z.array(slotRange), due: z.array(slotRange) })
export type HouseSeatHold = z.infer<typeof hold>

const houseSeatsOfEvent = z.looseObject({
  holds: z.array(hold),
  rules: holdRules,
  /** The number of other upcoming performances in the same run. */
  otherDates: z.number(),
  /** The agencies whose final list has not arrived. */
  awaited: z.array(z.string()).optional(),
})
export type HouseSeatsOfEvent = z.infer<typeof houseSeatsOfEvent>

/** For each other performance in a run: how many places the step affected. */
const inRun = z.looseObject({
  dates: z.array(
    z.looseObject({
      start: instant,
      count: z.number(),
      /** The labels of the requested seats that the step could not be applied to. */
      missing: z.array(z.string()).optional(),
      /** After a release: how many places the hold still has. */
      left: z.number().optional(),
      /** The date was skipped, because the hold would already have expired for it. */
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
  /** Returned places would go on sale, because their hold has expired or expires within a minute. */
  isHoldOver: z.boolean().optional(),
  /** How many of the guest's places would be held again if returned. After an exchange, this may not be all of them. */
  heldAgain: z.number().optional(),
  /** Returned places would be held again, even though their hold is due for release. */
  isHoldDue: z.boolean().optional(),
  /** How many people in the guest's party have been admitted. */
  came: z.number().optional(),
})
export type Guest = z.infer<typeof guest>

const name = z.string().trim().max(longestName)
const ofEvent = z.strictObject({ eventId: id })

/** House seats and guest lists. Individual blocks are created, sold and lifted through `blocks`. */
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
  /**
   * Blocks these places, where available, in the run's other performances. `releaseAt` keeps the same offset from each
   * start time.
   */
  blockInRun: writes('manager')
    .input(stepOnSlots.extend(blockTerms.shape))
    .output(inRun)
    .errors(refusing('NOT_FOUND', 'SEAT_TAKEN', 'IN_THE_PAST', 'LIMIT_EXCEEDED', 'EDITED_MEANWHILE')),
  /**
   * Applies new terms to these places in the run's other performances, where their block matches one of `like`. `isWhole`
   * changes every matching block.
   */
  changeInRun: writes('manager')
    .input(stepOnSlots.extend({ ...blockTerms.shape, like: z.array(blockWhy).min(1), isWhole: z.boolean() }))
    .output(inRun)
    .errors(refusing('NOT_FOUND', 'NOT_BLOCKED', 'IN_THE_PAST', 'EDITED_MEANWHILE')),
  /**
   * Releases these places in the run's other performances, where their block has this kind and holder. `isWhole` releases
   * every matching block.
   */
  unblockInRun: writes('manager')
    .input(stepOnSlots.extend({ like: blockWhy, isWhole: z.boolean().optional() }))
    .output(inRun)
    .errors(refusing('NOT_FOUND', 'NOT_BLOCKED', 'EDITED_MEANWHILE')),

  /** In alphabetical order. */
  guests: reads('cashier')
    .input(ofEvent)
    .output(z.looseObject({ guests: z.array(guest) })),
  /**
   * Creates an order of free tickets for each name, using places from one hold. A guest who is already on the list gets
   * only the missing places, so an interrupted list can simply be resent. If there are too few places, no guests are
   * added.
   */
  addGuests: writes('manager')
    .input(
      ofEvent.extend({
        from: blockWhy,
        /** The reason for the free tickets, as shown in reports. */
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
        /** Guests who were already on the list and received more places. */
        grown: z.array(z.string()),
        /** Guests who already have more places than this list gives them. */
        differing: z.array(z.string()),
        apart: z.array(z.string()),
      }),
    )
    .errors({
      ...cannotTakeBlocks,
      ...refusing('TOO_FEW_HELD', 'ORDER_ABANDONED', 'DISK_FAILED', 'PRICE_NOT_MET'),
    }),
}
