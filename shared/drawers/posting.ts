import { z } from 'zod'
import { id } from '../base/ids'
import { currency } from '../base/money'
import { instant } from '../events/event'
import { paymentMethod } from '../orders/order'
import { businessDay, shiftMark } from './shift-mark'

const signed = z.number().int()

/** How many, and for how much. The amount is negative for what the venue gives back. */
export const tally = z.looseObject({ count: signed, amountMinor: signed })

/**
 * What one or more sales and steps did to the books, in one currency. It always balances: the money equals the
 * tickets, fees, goods and rounding, plus what is held.
 */
export const figures = z.looseObject({
  /** As it changed hands, so cash includes its rounding. `corrected`: booked from one method to another. */
  money: z.array(tally.extend({ method: paymentMethod, way: z.enum(['in', 'out', 'corrected']) })),
  /** After discounts, without fees. */
  tickets: z.array(
    tally.extend({
      eventId: id,
      priceType: id,
      way: z.enum(['sold', 'back']),
      isFree: z.boolean().optional(),
      /** Its performance is on a later business day. */
      isAdvance: z.boolean().optional(),
      /** It is a date of a season ticket. */
      isOfSeason: z.boolean().optional(),
    }),
  ),
  goods: z.array(
    tally.extend({
      kind: z.enum(['gift-card', 'article', 'donation']),
      articleId: id.optional(),
      /** A donation that the guest has left of a refund. */
      isLeft: z.boolean().optional(),
      way: z.enum(['sold', 'back']),
    }),
  ),
  /** The tax is part of the gross amount. */
  taxes: z.array(z.looseObject({ basisPoints: signed, grossMinor: signed, taxMinor: signed })),
  feesMinor: signed,
  discountsMinor: signed,
  roundingMinor: signed,
  /** Money that belongs to customers: it has bought nothing yet, or is due back. */
  heldMinor: signed,
  /** How many vouchers were used. */
  vouchers: signed,
  /** How many tickets were printed again. */
  reprints: signed,
})
export type PostingFigures = z.infer<typeof figures>

/**
 * The figures of one sale or step. It stands in that step's audit record, whose hash seals it. So it never changes,
 * whatever happens to the order later. It has numbers and keys only.
 */
export const posting = figures.extend({
  day: businessDay,
  shift: shiftMark.optional(),
  currency,
  /** The number of the till's receipt, if the step has one. */
  receipt: signed.optional(),
  /** For a payment that is booked to another method: where and when it was taken. */
  corrects: z.looseObject({ terminalId: id, day: businessDay, at: instant.optional() }).optional(),
  /** For a recovery after a restore: the sale or step that it books again, and the numbers of its receipts. */
  origin: z
    .looseObject({
      actor: z.string(),
      action: z.string(),
      at: instant,
      receipts: z.array(z.looseObject({ terminalId: id, receipt: signed })),
    })
    .optional(),
  /** The till's turnover in this currency since its first posting, this one included. */
  runningMinor: signed,
})
export type Posting = z.infer<typeof posting>
