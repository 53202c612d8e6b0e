import { z } from 'zod'
import { number, text } from '../base/action-fields'
import { basketEnd } from '../contract/refusals'
import { holdRules } from '../house-seats/rules-shape'

const repriced = z.object({
  operationId: text,
  reason: text,
  approvedBy: text,
  places: number,
  currency: text,
  fromMinor: number,
  toMinor: number,
})
/** `byName` is only written at format version 1. Tills up to release 0.3.0 need it to tell the cashier who has taken the basket. */
export const basketEnded = z.object({ how: basketEnd, byName: text.optional(), terminalId: text })
const basketMoved = basketEnded.extend({ basketId: text, places: number })
/** `places` lists the slots in each area, such as `0–19 25`. */
const ofPlaces = z.object({ operationId: text.optional(), count: number, places: z.record(text, text) })
const block = z.object({ kind: text, reason: text, releaseAt: text.nullish() })

export const placeActions = {
  'price-changed': repriced,
  comp: repriced,
  'price-restored': repriced,
  'basket-put-aside': basketMoved,
  'basket-recalled': basketMoved,
  /** Only found in audit trails from earlier releases. */
  'basket-handed-over': basketMoved,
  'basket-taken-over': basketMoved,
  'basket-moved': basketMoved,
  /** If `how` is absent, part of the basket remains. */
  'basket-freed': basketEnded.partial({ how: true }).extend({ places: number }),
  blocked: ofPlaces.extend(block.shape),
  'block-changed': ofPlaces.extend(block.partial().shape),
  unblocked: ofPlaces,
  'block-ran-out': ofPlaces,
  /** `seenAt` is the revision at which the release rules for these blocks were evaluated. */
  'unblocked-by-rule': ofPlaces.extend({ seenAt: number }),
  'hold-rules-set': z.object({ rules: holdRules }),
  'unblocked-into-basket': z.object({ operationId: text, places: z.array(text) }),
  /** Only the demo venue uses this action. */
  block: block.extend({ areaId: text, row: text, seats: z.array(number) }),
}
