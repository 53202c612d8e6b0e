import { z } from 'zod'
import { id } from '../base/ids'
import { currency } from '../base/money'
import { instant } from '../events/event'
import { addedTax } from '../orders/extras'
import { methodName, ownMethodId, paymentMethod } from '../orders/order'
import { businessDay, shiftMark } from './shift-mark'

const signed = z.number().int()

/** A count and an amount. The amount is negative for refunds. */
export const tally = z.looseObject({ count: signed, amountMinor: signed })

/**
 * The effect of one or more sales and steps on the books, in one currency. It always balances: the money equals the sum
 * of tickets, fees, goods, added taxes, rounding and the amount held.
 */
export const figures = z.looseObject({
  /** The amounts actually paid, so cash includes rounding. `corrected` marks an amount moved from one payment method to another. */
  money: z.array(
    tally.extend({ method: paymentMethod, methodName, way: z.enum(['in', 'out', 'corrected']) }),
  ),
  /** The cheques and vouchers that went into the drawer, less those handed back. Absent if there are none. */
  inDrawer: z
    .array(tally.extend({ method: ownMethodId, methodName, reference: z.string().optional() }))
    .optional(),
  /** After discounts, without fees. */
  tickets: z.array(
    tally.extend({
      eventId: id,
      priceType: id,
      way: z.enum(['sold', 'back']),
      isFree: z.boolean().optional(),
      /** The performance is on a later business day. */
      isAdvance: z.boolean().optional(),
      /** The ticket is part of a season ticket. */
      isOfSeason: z.boolean().optional(),
    }),
  ),
  goods: z.array(
    tally.extend({
      kind: z.enum(['gift-card', 'article', 'donation']),
      articleId: id.optional(),
      /** A refund, or part of one, that the customer donated. */
      isLeft: z.boolean().optional(),
      way: z.enum(['sold', 'back']),
    }),
  ),
  /** The tax is part of the gross amount. */
  taxes: z.array(z.looseObject({ basisPoints: signed, grossMinor: signed, taxMinor: signed })),
  /** The taxes on top of the prices, and what they were charged and waived on. Absent if there are none. */
  addedTaxes: z
    .array(
      addedTax.omit({ on: true }).extend({ taxableMinor: signed, exemptMinor: signed, amountMinor: signed }),
    )
    .optional(),
  feesMinor: signed,
  discountsMinor: signed,
  roundingMinor: signed,
  /** Money held for customers: either not yet spent or due as a refund. */
  heldMinor: signed,
  /** The part of the tickets and fees that replaces tickets of a cancelled performance. Absent if there is none. */
  rebookedMinor: signed.optional(),
  /** The part of the card money that Stripe moved. Absent if there is none. */
  stripeMinor: signed.optional(),
  /** How many vouchers were used. */
  vouchers: signed,
  /** How many tickets were reprinted. */
  reprints: signed,
})
export type PostingFigures = z.infer<typeof figures>

/**
 * The figures of one sale or step. They are stored in that step's audit record and sealed by its hash, so later changes
 * to the order never affect them. A posting contains no names of people.
 */
export const posting = figures.extend({
  day: businessDay,
  shift: shiftMark.optional(),
  currency,
  /** The number of the till's receipt, if the step has one. */
  receipt: signed.optional(),
  /** For a payment method correction: where and when the original payment was taken. */
  corrects: z.looseObject({ terminalId: id, day: businessDay, at: instant.optional() }).optional(),
  /** For a recovery after a restore: the sale or step being reposted, and its receipt numbers. */
  origin: z
    .looseObject({
      actor: z.string(),
      action: z.string(),
      at: instant,
      receipts: z.array(z.looseObject({ terminalId: id, receipt: signed })),
      /** The posting does not add to the recovering till's running total. Always set from format version 6. */
      isOutsideTotal: z.boolean().optional(),
    })
    .optional(),
  /** The till's running turnover in this currency, from its first posting up to and including this one. */
  runningMinor: signed,
  /** The part of `runningMinor` that comes from cancelled performances. Absent until the till has processed one. */
  cancelledMinor: signed.optional(),
})
export type Posting = z.infer<typeof posting>
