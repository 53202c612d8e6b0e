import { z } from 'zod'
import { id, nameId } from '../base/ids'
import { amountMinor, currency } from '../base/money'
import { networkAddress } from '../base/network-address'
import { businessDay } from '../drawers/shift-mark'
import { instant } from '../events/event'

/** How a till reaches the card terminal that it drives. */
export const cardTerminalSettings = z.looseObject({
  ...networkAddress.shape,
  /** `other` is a protocol of a later release. */
  protocol: z.enum(['zvt', 'other']),
  /** The terminal's password for tills. */
  password: z.string().regex(/^\d{6}$/),
  /** The terminal's receipts come out of the till's printer, if it has one. */
  printsAtTill: z.boolean(),
})
export type CardTerminalSettings = z.infer<typeof cardTerminalSettings>

/** What a card terminal is doing. `finding-out`: its answer was lost, and the till asks it what happened. */
export const cardStatus = z.enum([
  'connecting',
  'working',
  'present-card',
  'watch-pad',
  'wrong-pin',
  'asking-bank',
  'remove-card',
  'card-unreadable',
  'aborting',
  'finding-out',
])
export type CardStatus = z.infer<typeof cardStatus>

/** Why a card terminal has certainly moved no money. `lost`: it says so itself, after a broken connection. */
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
])
export type CardProblem = z.infer<typeof cardProblem>

/** `code` is the terminal's own, for its provider's hotline. */
export const notDone = z.looseObject({
  is: z.literal('not-done'),
  why: cardProblem,
  code: z.string().optional(),
})
export type NotDone = z.infer<typeof notDone>

/** What a terminal has taken since its last end of day, less what it has given back. */
const dayTotals = z.looseObject({
  totalMinor: z.number().int(),
  brands: z.array(z.looseObject({ brand: z.string(), count: z.number().int(), totalMinor: amountMinor })),
})
export type DayTotals = z.infer<typeof dayTotals>

/** How a task ended at a card terminal. After `unknown`, only the terminal's display or its receipt can tell. */
export const cardOutcome = z.discriminatedUnion('is', [
  z.looseObject({
    is: z.literal('done'),
    /** The terminal's id and its number of the receipt. */
    reference: z.string().optional(),
    cardLastFour: z.string().optional(),
    /** For an end of day: the terminal's id, and its totals. */
    deviceId: z.string().optional(),
    totals: dayTotals.optional(),
  }),
  notDone,
  z.looseObject({ is: z.literal('unknown') }),
])
export type CardOutcome = z.infer<typeof cardOutcome>

/** An end of day of a driven card terminal. It belongs to the business day of the last payment that it handed in. */
export const cardDay = z.looseObject({
  day: businessDay,
  /** The till that drives it. */
  terminalId: id,
  /** The card terminal's own id. */
  deviceId: z.string(),
  at: instant,
  by: nameId,
  currency,
  /** What the till had it take since its end of day before, less what it had it give back. */
  tillMinor: z.number().int(),
  /** The terminal's own total, and of how many transactions, if it tells. */
  totalMinor: z.number().int().optional(),
  count: z.number().int().optional(),
})
export type CardDay = z.infer<typeof cardDay>
