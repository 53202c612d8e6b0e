import { z } from 'zod'

/** Refusals related to verifying a customer's email address. */
export const accountRefusals = {
  MAIL_CODE_WRONG: { status: 403, data: z.looseObject({ triesLeft: z.number() }) },
  /** No code is pending: it was used, has expired, had too many attempts, or was never sent. */
  MAIL_CODE_OVER: { status: 409, data: z.looseObject({}) },
  MAIL_CODE_PAUSED: { status: 429, data: z.looseObject({ retryAfterMs: z.number() }) },
  /** The venue has no mail server, or its format version is below 5. */
  NO_MAIL_CODES: { status: 409, data: z.looseObject({}) },
  EMAIL_UNCONFIRMED: { status: 403, data: z.looseObject({}) },
} as const
