import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { networkAddress } from '../base/network-address'
import { businessDay } from '../drawers/shift-mark'
import { instant } from '../events/event'
import { stripeCharge } from '../orders/stripe-charge'
import { stripeRefusals } from '../stripe/refusals'

/** How a till connects to its integrated card terminal. */
export const cardTerminalSettings = z.looseObject({
  ...networkAddress.shape,
  /** `other` is a protocol from a later release. */
  protocol: z.enum(['zvt', 'other']),
  /** The password that tills use to access the card terminal. */
  password: z.string().regex(/^\d{6}$/),
  /** Whether to print the card terminal's receipts on the till's printer, if there is one. */
  printsAtTill: z.boolean(),
})
export type CardTerminalSettings = z.infer<typeof cardTerminalSettings>

/** A reader that is registered to the venue's Stripe account. */
export const stripeReader = z.looseObject({
  readerId: z.string().max(80),
  label: z.string(),
  isSimulated: z.boolean(),
})
export type StripeReader = z.infer<typeof stripeReader>

export const readerSettings = stripeReader.extend({ printsAtTill: z.boolean() })
export type ReaderSettings = z.infer<typeof readerSettings>

/** A card terminal's status. `finding-out`: its response was lost, and the till is querying the outcome. */
export const cardStatus = z.enum([
  'connecting',
  'working',
  'present-card',
  'key-card',
  'watch-pad',
  'wrong-pin',
  'asking-bank',
  'remove-card',
  'card-unreadable',
  'aborting',
  'finding-out',
])
export type CardStatus = z.infer<typeof cardStatus>

/**
 * Why a card transaction definitely failed. `lost` means that the connection broke and the terminal later confirmed the
 * failure.
 */
export const cardProblem = z.enum([
  'declined',
  'aborted',
  'busy',
  'currency',
  'no-bank',
  'refused',
  'unreachable',
  'silent',
  'not-a-terminal',
  'not-set-up',
  'lost',
  'needs-service',
  'too-small',
  'reader-offline',
  'reader-unknown',
  'stripe',
])
export type CardProblem = z.infer<typeof cardProblem>

/** `code` is the terminal's own error code, to quote to its provider's helpline. */
export const notDone = z.looseObject({
  is: z.literal('not-done'),
  why: cardProblem,
  code: z.string().optional(),
  /** For `stripe`: why the call to Stripe failed. */
  stripe: stripeRefusals.STRIPE_FAILED.data.optional(),
})
export type NotDone = z.infer<typeof notDone>

/** A card terminal's payments minus refunds since its last end of day. */
const dayTotals = z.looseObject({
  totalMinor: z.number().int(),
  brands: z.array(z.looseObject({ brand: z.string(), count: z.number().int(), totalMinor: amountMinor })),
})
export type DayTotals = z.infer<typeof dayTotals>

/** The outcome of a task at a card terminal. If it is `unknown`, only the terminal's display or receipt shows what happened. */
export const cardOutcome = z.discriminatedUnion('is', [
  z.looseObject({
    is: z.literal('done'),
    /** The terminal's id and its receipt number. */
    reference: z.string().optional(),
    cardLastFour: z.string().optional(),
    stripe: stripeCharge.optional(),
    /** For an end of day: the terminal's id, and its totals. */
    deviceId: z.string().optional(),
    totals: dayTotals.optional(),
  }),
  notDone,
  z.looseObject({ is: z.literal('unknown') }),
])
export type CardOutcome = z.infer<typeof cardOutcome>

/** An end of day on an integrated card terminal. It belongs to the business day of the last payment that it submitted. */
export const cardDay = z.looseObject({
  day: businessDay,
  /** The till that controls the card terminal. */
  terminalId: id,
  /** The card terminal's own id. */
  deviceId: z.string(),
  at: instant,
  by: nameId,
  currency,
  /** The net amount (payments minus refunds) that the till sent to the terminal since the previous end of day. */
  tillMinor: z.number().int(),
  /** The terminal's own total and transaction count, if it reports them. */
  totalMinor: z.number().int().optional(),
  count: z.number().int().optional(),
})
export type CardDay = z.infer<typeof cardDay>
