import { z } from 'zod'
import type { LostSale } from '../backups/lost-sale'
import { sum } from '../orders/worth'
import { amountOf, turnoverMinor } from './figures'
import { type LooseCash, looseCash } from './loose-cash'
import { movedInto } from './movement'
import { piecesOf } from './pieces'
import type { OrderPosting, ShiftRecords } from './report'

const ofOrder = { orderId: z.string(), orderNumber: z.string() }

/** Something that may explain a difference. */
export const cause = z.discriminatedUnion('is', [
  /** This cash moved in the shift, for a sale or step that was given up after a restore. The books lack it. */
  z.looseObject({ is: z.literal('given-up'), ...ofOrder, amountMinor: z.number() }),
  /** The till took this much cash on that day, or paid it out, while no drawer was in it. */
  looseCash.loose().extend({ is: z.literal('outside-shift') }),
  /** Cash is missing: perhaps this cash sale was paid by card, or not at all. */
  z.looseObject({ is: z.literal('cash-sale'), ...ofOrder }),
  /** There is too much: perhaps this card sale was paid in cash. */
  z.looseObject({ is: z.literal('card-sale'), ...ofOrder }),
  /** Perhaps it was not paid out, or paid out twice, or in another way than it was booked. */
  z.looseObject({ is: z.literal('refund'), ...ofOrder }),
  /** Cash is missing: perhaps this refund, which the books still call due, was paid from the drawer. */
  z.looseObject({ is: z.literal('refund-due'), ...ofOrder }),
  /** Perhaps the cash was never moved. */
  z.looseObject({ is: z.literal('movement'), number: z.number(), reason: z.string() }),
  /** Perhaps the cash of this reversed movement was never moved back. */
  z.looseObject({ is: z.literal('reversal'), number: z.number(), reason: z.string() }),
  /** Perhaps one note or coin was miscounted, or given as wrong change. */
  z.looseObject({ is: z.literal('piece'), valueMinor: z.number() }),
])
export type DiscrepancyCause = z.infer<typeof cause>

/** Many sales cost the same. More than these few would help nobody. */
const ordersAtMost = 3

/**
 * The likely causes of a difference in a shift's cash. Of several orders, the latest come first.
 * @param loose of the shift's tills, on its day
 */
export function causesOf(
  { differenceMinor, currency, shift }: { differenceMinor: number; currency: string; shift: number },
  { posted, movements }: ShiftRecords,
  loose: readonly LooseCash[],
  givenUp: readonly LostSale[] = [],
): DiscrepancyCause[] {
  if (differenceMinor === 0) return []
  const unbooked = givenUp.flatMap(({ orderId, number: orderNumber, settled, ...sale }) => {
    const amountMinor = amountOf(
      settled?.left?.money.filter(payment => payment.method === 'cash' && payment.shift === shift) ?? [],
    )
    return sale.currency === currency && amountMinor !== 0
      ? { is: 'given-up' as const, orderId, orderNumber, amountMinor }
      : []
  })
  if (amountOf(unbooked) === differenceMinor) return unbooked
  const valueMinor = Math.abs(differenceMinor)
  const orders = posted.toReversed().flatMap(({ posting, orderId, orderNumber }) =>
    posting.money.flatMap(({ method, way, amountMinor }): DiscrepancyCause[] => {
      if (posting.currency !== currency || Math.abs(amountMinor) !== valueMinor) return []
      const is = likely[`${differenceMinor < 0 ? 'short' : 'over'} ${method} ${way}`]
      return is ? [{ is, orderId, orderNumber }] : []
    }),
  )
  const due = posted.filter(
    ({ posting, orderId }) =>
      posting.currency === currency &&
      turnoverMinor(posting) < 0 &&
      posting.heldMinor === -differenceMinor &&
      heldFor(orderId, posted) >= valueMinor,
  )
  return [
    ...unbooked,
    ...loose
      .filter(cash => cash.currency === currency && cash.amountMinor * differenceMinor > 0)
      .map((cash): DiscrepancyCause => ({ is: 'outside-shift', ...cash })),
    ...movements
      .filter(movement => movement.currency === currency && movedInto(shift, movement) === -differenceMinor)
      .map(
        ({ number, reason, reverses }): DiscrepancyCause => ({
          is: reverses ? 'reversal' : 'movement',
          number: reverses ?? number,
          reason,
        }),
      ),
    ...due
      .slice(-ordersAtMost)
      .map(({ orderId, orderNumber }): DiscrepancyCause => ({ is: 'refund-due', orderId, orderNumber })),
    ...orders.slice(0, ordersAtMost),
    ...(piecesOf(currency).includes(valueMinor) ? [{ is: 'piece' as const, valueMinor }] : []),
  ]
}

/** What the shift has come to owe the customer of an order, and has not paid back. */
const heldFor = (orderId: string, posted: readonly OrderPosting[]) =>
  sum(posted.map(entry => (entry.orderId === orderId ? entry.posting.heldMinor : 0)))

const likely: Record<string, 'cash-sale' | 'card-sale' | 'refund'> = {
  'short cash in': 'cash-sale',
  'over card in': 'card-sale',
  'over cash out': 'refund',
  'short cash out': 'refund',
  'short card out': 'refund',
}
