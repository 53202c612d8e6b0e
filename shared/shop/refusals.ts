import { z } from 'zod'

export const shopRefusals = {
  /** The shop cannot take payments at the moment. */
  SHOP_CLOSED: { status: 503, data: z.looseObject({}) },
  /** A code is unknown or cannot be used. The reason is never given, so that guessing reveals nothing. `index` says which. */
  CODE_NOT_ACCEPTED: { status: 404, data: z.looseObject({ index: z.number() }) },
  TOO_MANY_TRIES: { status: 429, data: z.looseObject({ retryAfterMs: z.number() }) },
} as const
