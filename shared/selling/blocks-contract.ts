import { z } from 'zod'
import { id } from '../base/ids'
import { writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { place } from '../orders/order'
import { blockedAtOnce, blockTerms, slotCount, slotRange } from './block'
import { basket } from './contract'

const ranges = z
  .array(slotRange.refine(({ first, last }) => first <= last, 'runs backwards'))
  .min(1)
  .max(blockedAtOnce)
  .refine(named => slotCount(named) <= blockedAtOnce, `names more than ${blockedAtOnce} places`)

/** The page generates `operationId` when a step begins. Resending the same id retries the same step. */
export const stepOnSlots = z.strictObject({ operationId: id, eventId: id, ranges })

export const cannotTakeBlocks = refusing(
  'NOT_BLOCKED',
  'NOT_ON_SALE',
  'NOT_FOUND',
  'LIMIT_EXCEEDED',
  'ONE_CURRENCY',
  'BASKET_CHANGED',
  'BASKET_TAKEN',
  'HOLD_EXPIRED',
  'SEAT_TAKEN',
  'EDITED_MEANWHILE',
)

const blocked = z.looseObject({ count: z.number() })

/** Withholding places from sale and releasing them. */
export const blocksContract = {
  /** Blocks available places, either all of them or none. They are released at `releaseAt`. */
  block: writes('manager')
    .input(stepOnSlots.extend(blockTerms.shape))
    .output(blocked)
    .errors(refusing('SEAT_TAKEN', 'NOT_FOUND', 'IN_THE_PAST', 'LIMIT_EXCEEDED', 'EDITED_MEANWHILE')),
  /** Blocks all places in one of this terminal's baskets and closes the basket. The places never become available in between. */
  blockBasket: writes('manager')
    .input(blockTerms.extend({ operationId: id, basketId: id }))
    .output(z.looseObject({}))
    .errors(refusing('IN_THE_PAST', 'BASKET_CHANGED', 'BASKET_TAKEN', 'HOLD_EXPIRED', 'NOT_ON_SALE')),
  /** Changes a block's reason and release time. With `releaseAt: null`, the rule for its kind applies. */
  change: writes('manager')
    .input(
      stepOnSlots.extend({
        ...blockTerms.partial().shape,
        releaseAt: instant.nullable().optional(),
      }),
    )
    .output(blocked)
    .errors(refusing('NOT_BLOCKED', 'IN_THE_PAST', 'EDITED_MEANWHILE')),
  /** Releases blocked places, either all of them or none. */
  unblock: writes('manager')
    .input(stepOnSlots)
    .output(blocked)
    .errors(refusing('NOT_BLOCKED', 'EDITED_MEANWHILE')),
  /**
   * Moves blocked places into a basket at this till, if the caller is allowed to sell that kind of block. A place that is
   * returned is blocked again.
   */
  unblockIntoBasket: writes('cashier')
    .input(
      z.strictObject({
        operationId: id,
        basketId: id,
        orderId: id,
        wanted: z
          .array(
            z.strictObject({
              eventId: id,
              areaId: id,
              slot: place.shape.slot,
              ticketType: id,
              priceType: id,
            }),
          )
          .min(1)
          .max(100),
      }),
    )
    .output(basket)
    .errors(cannotTakeBlocks),
}
