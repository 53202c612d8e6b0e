import { z } from 'zod'
import { id } from '../base/ids'
import { writes } from '../contract/procedure'
import { refusing } from '../contract/refusals'
import { instant } from '../events/event'
import { place } from '../orders/order'
import { blockedAtOnce, blockKind, blockReason, slotCount, slotRange } from './block'
import { basket } from './contract'

const ranges = z
  .array(slotRange.refine(({ first, last }) => first <= last, 'runs backwards'))
  .min(1)
  .max(blockedAtOnce)
  .refine(named => slotCount(named) <= blockedAtOnce, `names more than ${blockedAtOnce} places`)

/** The page generates `operationId` when a step begins. Resending the same id retries the same step. */
const step = z.strictObject({ operationId: id, eventId: id, ranges })

const blocked = z.looseObject({ count: z.number() })

/** Keeping places from sale, and giving them back. */
export const blocksContract = {
  /** Blocks free places: all of them or none. At `releaseAt` they are free again. */
  block: writes('manager')
    .input(step.extend({ kind: blockKind, reason: blockReason, releaseAt: instant.optional() }))
    .output(blocked)
    .errors(refusing('SEAT_TAKEN', 'NOT_FOUND', 'IN_THE_PAST', 'LIMIT_EXCEEDED', 'EDITED_MEANWHILE')),
  /** Changes why and until when places are blocked; `releaseAt: null` means until somebody unblocks them. */
  change: writes('manager')
    .input(
      step.extend({
        kind: blockKind.optional(),
        reason: blockReason.optional(),
        releaseAt: instant.nullable().optional(),
      }),
    )
    .output(blocked)
    .errors(refusing('NOT_BLOCKED', 'IN_THE_PAST', 'EDITED_MEANWHILE')),
  /** Frees blocked places. */
  unblock: writes('manager').input(step).output(blocked).errors(refusing('NOT_BLOCKED', 'EDITED_MEANWHILE')),
  /** Takes blocked places into a basket of this terminal, in one step: nobody else can have them in between. */
  unblockIntoBasket: writes('manager')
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
    .errors(
      refusing(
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
      ),
    ),
}
