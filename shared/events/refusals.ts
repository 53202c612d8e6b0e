import { z } from 'zod'
import { placeRef } from '../base/refusal-data'

/** Refusals related to editing what is on sale. */
export const eventRefusals = {
  /** These places are not blocked, or their block cannot be lifted on its own. */
  NOT_BLOCKED: {
    status: 409,
    data: z.looseObject({
      places: z.array(placeRef),
      /** Set if a multi-part step stopped midway. `done` lists the unblocked places, and `left` lists those still blocked. */
      done: z.array(placeRef).optional(),
      left: z.array(placeRef).optional(),
    }),
  },
  /** An area cannot shrink below the number of its claimed places. */
  CAPACITY_CLAIMED: { status: 409, data: z.looseObject({ areaName: z.string(), claimed: z.number() }) },
  /** An event, area or ticket type cannot be removed while it has claimed places. Nor can the event's currency be changed. */
  STILL_CLAIMED: {
    status: 409,
    data: z.looseObject({ name: z.string(), start: z.string().optional(), claimed: z.number() }),
  },
  /** A cancelled or postponed event cannot be removed: its customers may be owed money, and the books refer to it. */
  EVENT_STAYS: { status: 409, data: z.looseObject({ name: z.string(), hadSales: z.boolean().optional() }) },
  /** An area cannot be removed while a ticket type sells it. */
  STILL_SOLD_BY: { status: 409, data: z.looseObject({ name: z.string(), ticketNames: z.array(z.string()) }) },
} as const
