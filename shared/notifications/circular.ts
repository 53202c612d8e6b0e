import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { event, instant } from '../events/event'
import { letterBlock } from '../mail/mail'

export const circularLimits = { subject: 120, text: 4_000 }

/** What a manager writes to all guests of a performance. It is plain text. */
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

/** Whom a circular would reach now, and how it would look. */
export const readership = z.looseObject({
  event,
  hasServer: z.boolean(),
  /** How many emails would go out. */
  addresses: z.number(),
  /** The orders without an address, those with a telephone number first. */
  unreached: z.array(
    z.looseObject({
      orderId: id,
      number: z.string(),
      name: z.string().optional(),
      phone: z.string().optional(),
    }),
  ),
  /** The letter without the manager's words: the subject goes before `subject`, and the text into the empty block. */
  blank: z.looseObject({ subject: z.string(), body: z.array(letterBlock) }),
  /** The newest first. */
  earlier: z.array(circular),
})
export type Readership = z.infer<typeof readership>
