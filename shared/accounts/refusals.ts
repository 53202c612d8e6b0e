import { z } from 'zod'

/** What goes wrong between a customer's account and their mailbox. */
export const accountRefusals = {
  MAIL_CODE_WRONG: { status: 403, data: z.looseObject({ triesLeft: z.number() }) },
  /** No code is waiting: it was used, has run out, was tried too often, or was never sent. */
  MAIL_CODE_OVER: { status: 409, data: z.looseObject({}) },
  MAIL_CODE_PAUSED: { status: 429, data: z.looseObject({ retryAfterMs: z.number() }) },
  /** The venue has no mail server, or is below level 5. */
  NO_MAIL_CODES: { status: 409, data: z.looseObject({}) },
  EMAIL_UNCONFIRMED: { status: 403, data: z.looseObject({}) },
} as const
