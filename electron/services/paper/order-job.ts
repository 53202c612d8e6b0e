import { newId } from '#shared/base/ids'
import type { Order, TicketLine } from '#shared/orders/order'
import { withOnePaperEach } from '#shared/seasons/card'
import { instantOf } from '../../platform/clock'
import type { Uses } from '../../terminal/uses'
import type { StoredJob } from './journal'
import { lastReceipt } from './receipt-copies'

/** A new print job for the given tickets in an order. */
export function jobOf(
  { clock }: Uses<'clock'>,
  order: Order,
  lines: readonly TicketLine[],
  {
    gifts = [],
    ...more
  }: { jobId?: string; gifts?: number[] | undefined; receipt: boolean; isRefund?: boolean },
): StoredJob {
  return {
    jobId: newId(),
    orderId: order.orderId,
    number: order.number,
    at: instantOf(clock),
    places: withOnePaperEach(lines).map(({ eventId, areaId, slot, issue = 1 }) => ({
      eventId,
      areaId,
      slot,
      issue,
    })),
    ...(gifts.length > 0 && { gifts }),
    ...(more.receipt && { receiptNumber: lastReceipt(order)?.number }),
    ...more,
  }
}
