import type { z } from 'zod'
import { Refusal } from '#shared/contract/refusals'
import type { Payment } from '#shared/orders/order'
import type { collectTender } from '#shared/selling/tender'

/** One part of a payment. `amountMinor` is the amount settled; any extra cash is returned as change. */
export type CollectionTender = z.infer<typeof collectTender> & {
  /** Spends a refund's credit, even from a replacement card, whose code stays out of the order. No request can set this. */
  isCredit?: boolean
}

export type { RefundMethod } from '#shared/selling/tender'

/**
 * @throws Refusal `PAYMENT_WRONG` unless the tenders settle exactly `dueMinor`. `withCashRounded` checks that the cash
 * is enough.
 */
export function requirePaid(tenders: readonly CollectionTender[], dueMinor: number, currency: string): void {
  const paidMinor = tenders.reduce((sum, { amountMinor }) => sum + amountMinor, 0)
  if (paidMinor !== dueMinor) throw new Refusal('PAYMENT_WRONG', { dueMinor, paidMinor, currency })
}

/**
 * Converts tenders to the payments stored in an order.
 * @param prefix the id of the order or step, used as the start of each payment's id
 * @param money `pending` until every device has reported its final result. A pending payment has no receipt yet, and a
 * pending card records which terminal is charging it
 */
export function paymentsOf(
  tenders: readonly CollectionTender[],
  prefix: string,
  money:
    | { status: 'captured'; receipt: string; at: string }
    | { status: 'pending'; askedAt: string; at: string },
): Payment[] {
  const { askedAt, ...stands } = { askedAt: undefined, ...money }
  return tenders.map((tender, n): Payment => {
    const { method, amountMinor } = tender
    const kept = { paymentId: `${prefix}.${n + 1}`, method, amountMinor, ...stands }
    if (tender.method === 'cash') return { ...kept, tenderedMinor: tender.tenderedMinor }
    if (tender.method === 'gift') return { ...kept, reference: tender.code }
    const { reference, cardLastFour, stripe } = { cardLastFour: undefined, stripe: undefined, ...tender }
    return {
      ...kept,
      // A card that Stripe has already authorised needs no device.
      ...(stripe ? { stripe } : method === 'card' && askedAt && { askedAt }),
      ...(reference && { reference }),
      ...(cardLastFour && { cardLastFour }),
    }
  })
}
