import { z } from 'zod'

export const shopRefusals = {
  /** The shop cannot take payments at the moment. */
  SHOP_CLOSED: { status: 503, data: z.looseObject({}) },
  /** A code is unknown or cannot be used. The reason is never given, so that guessing reveals nothing. `index` says which. */
  CODE_NOT_ACCEPTED: { status: 404, data: z.looseObject({ index: z.number() }) },
  /** The chosen seats would leave this one on its own, and there is an alternative. */
  SEAT_STRANDED: {
    status: 409,
    data: z.looseObject({ areaId: z.string(), slot: z.number(), placeLabel: z.string() }),
  },
  /** This companion seat was chosen without its wheelchair space. */
  WHEELCHAIR_SPACE_NEEDED: { status: 409, data: z.looseObject({ placeLabel: z.string() }) },
  TOO_MANY_TRIES: { status: 429, data: z.looseObject({ retryAfterMs: z.number() }) },
} as const
