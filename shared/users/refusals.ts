import { z } from 'zod'
import { none } from '../base/refusal-data'
import { role } from './roles'

/** `isOwn` means that the PIN's owner was trying to take over the till, so another supervisor cannot step in. */
const pinOwner = z.looseObject({ name: z.string(), isOwn: z.boolean().optional() })

/** Authentication and permission refusals. */
export const accessRefusals = {
  NOT_SIGNED_IN: { status: 401, data: none },
  SIGN_IN_FAILED: { status: 401, data: none },
  SIGN_IN_PAUSED: { status: 429, data: z.looseObject({ retryAfterMs: z.number() }) },
  /** Returned only to a caller who gave the account's correct password. */
  ACCOUNT_DISABLED: { status: 403, data: none },
  /** The password belongs to a record that was merged into another customer. */
  ACCOUNT_MERGED: { status: 403, data: none },
  /** The user re-entered their current password to confirm a change, and it was wrong. */
  PASSWORD_WRONG: { status: 403, data: none },
  /** Admins cannot take away their own rights, so one admin always remains. */
  OWN_ACCOUNT: { status: 409, data: none },
  FORBIDDEN: { status: 403, data: z.looseObject({ needs: role }) },
  DEMONSTRATION_ONLY: { status: 403, data: none },
  DEMO_IS_SHARED: { status: 409, data: none },
  ALREADY_SET_UP: { status: 409, data: none },
  /** `usedBy` is the owner of the address, if known. */
  EMAIL_TAKEN: {
    status: 409,
    data: z.looseObject({
      email: z.string(),
      usedBy: z.looseObject({ username: z.string(), name: z.string() }).optional(),
    }),
  },
  USERNAME_TAKEN: { status: 409, data: z.looseObject({ username: z.string() }) },
  /** The step needs a supervisor's approval. */
  APPROVAL_NEEDED: { status: 403, data: none },
  PIN_WRONG: { status: 403, data: z.looseObject({ left: z.number() }) },
  PIN_LOCKED: { status: 403, data: pinOwner },
  PIN_NOT_SET: { status: 403, data: pinOwner },
} as const
