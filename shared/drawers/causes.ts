import { z } from 'zod'
import { sum } from '../orders/worth'
import { amountOf, turnoverMinor } from './figures'
import { type LooseCash, looseCash } from './loose-cash'
import { movedInto } from './movement'
import { piecesOf } from './pieces'
import type { OrderPosting, ShiftRecords } from './report'

const ofOrder = { orderId: z.string(), orderNumber: z.string() }

/** A possible cause of a cash difference. */
export const cause = z.discriminatedUnion('is', [
  /** A sale or step that moved this cash during the shift was discarded after a restore, so the cash is missing from the books. */
  z.looseObject({ is: z.literal('given-up'), ...ofOrder, amountMinor: z.number() }),
  /** Such a sale or step is still waiting to be recovered or discarded. */
  z.looseObject({ is: z.literal('lost'), ...ofOrder, amountMinor: z.number() }),
  /** It was recovered, but could not be posted to the shift. */
  z.looseObject({ is: z.literal('unbooked'), ...ofOrder, amountMinor: z.number() }),
  /** The till took or paid out this much cash that day while it had no drawer. */
  looseCash.loose().extend({ is: z.literal('outside-shift') }),
  /** Cash is short: this cash sale may have been paid by card, or not at all. */
  z.looseObject({ is: z.literal('cash-sale'), ...ofOrder }),
  /** Cash is over: this card sale may have been paid in cash. */
  z.looseObject({ is: z.literal('card-sale'), ...ofOrder }),
  /** This refund may have gone unpaid, been paid twice, or been paid by a different method than recorded. */
  z.looseObject({ is: z.literal('refund'), ...ofOrder }),
  /** Cash is short: this refund is still recorded as due, but may have been paid from the drawer. */
  z.looseObject({ is: z.literal('refund-due'), ...ofOrder }),
  /** Perhaps the cash was never moved. */
  z.looseObject({ is: z.literal('movement'), number: z.number(), reason: z.string() }),
  /** Perhaps the cash of this reversed movement was never moved back. */
  z.looseObject({ is: z.literal('reversal'), number: z.number(), reason: z.string() }),
  /** A note or coin may have been miscounted, or given in change by mistake. */
  z.looseObject({ is: z.literal('piece'), valueMinor: z.number() }),
])
export type DiscrepancyCause = z.infer<typeof cause>
export type RestoreCause = Extract<DiscrepancyCause, { is: 'given-up' | 'lost' | 'unbooked' }>

/** Many sales have the same total, so listing more would not help. */
const ordersAtMost = 3

/**
 * The likely causes of a shift's cash difference. Orders are listed newest first.
 * @param loose the loose cash of the shift's tills on its business day
 * @param unbooked the shift's cash that a restore has left out of its figures
 */
export function causesOf(
  { differenceMinor, currency, shift }: { differenceMinor: number; currency: string; shift: number },
  { posted, movements }: ShiftRecords,
  loose: readonly LooseCash[],
  unbooked: RestoreCause[] = [],
): DiscrepancyCause[] {
  if (differenceMinor === 0) return []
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

/** The refund that became due on an order during the shift and is still unpaid. */
const heldFor = (orderId: string, posted: readonly OrderPosting[]) =>
  sum(posted.map(entry => (entry.orderId === orderId ? entry.posting.heldMinor : 0)))

const likely: Record<string, 'cash-sale' | 'card-sale' | 'refund'> = {
  'short cash in': 'cash-sale',
  'over card in': 'card-sale',
  'over cash out': 'refund',
  'short cash out': 'refund',
  'short card out': 'refund',
}
