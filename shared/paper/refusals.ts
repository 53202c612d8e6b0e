import { z } from 'zod'
import { none } from '../base/refusal-data'

/** Refusals related to printing and email. */
export const paperRefusals = {
  NO_PRINTER: { status: 409, data: none },
  /** The manual ticket has already been entered, as order `number`. */
  BLANK_ENTERED: { status: 409, data: z.looseObject({ blank: z.number(), number: z.string() }) },
  /** The manual ticket's seat is in a basket at this `till`. */
  BLANK_IN_BASKET: { status: 409, data: z.looseObject({ till: z.string() }) },
  BLANK_UNKNOWN: { status: 404, data: z.looseObject({ blank: z.number() }) },
  /** This till cannot sign tickets until an admin generates a new key for it. */
  TICKET_KEY_REVOKED: { status: 409, data: none },
  /** Neither the order's buyer nor an earlier message has an email address. */
  NO_MAIL_ADDRESS: { status: 409, data: none },
  /** The saved password was for another server or user. */
  MAIL_PASSWORD_NEEDED: { status: 409, data: none },
} as const
