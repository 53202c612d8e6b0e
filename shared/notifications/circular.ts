import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { event, instant } from '../events/event'
import { letterBlock } from '../mail/mail'

export const circularLimits = { subject: 120, text: 4_000 }

/** A plain-text message from a manager to all customers of a performance. */
export const circularWords = z.strictObject({
  subject: z.string().trim().min(1).max(circularLimits.subject),
  text: z.string().trim().min(1).max(circularLimits.text),
})

export const circular = z.looseObject({
  ...circularWords.shape,
  eventId: id,
  circularId: id,
  at: instant,
  by: nameId,
})
export type Circular = z.infer<typeof circular>

/** Who a circular would reach now, and how it would look. */
export const readership = z.looseObject({
  event,
  hasServer: z.boolean(),
  /** How many emails would be sent. */
  addresses: z.number(),
  /** The orders without an email address, starting with those that have a telephone number. */
  unreached: z.array(
    z.looseObject({
      orderId: id,
      number: z.string(),
      name: z.string().optional(),
      phone: z.string().optional(),
    }),
  ),
  /** The email template. The manager's subject is prepended to `subject`, and their text fills the empty block. */
  blank: z.looseObject({ subject: z.string(), body: z.array(letterBlock) }),
  /** Newest first. */
  earlier: z.array(circular),
})
export type Readership = z.infer<typeof readership>
