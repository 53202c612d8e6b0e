import type { Order, TicketLine } from '#shared/orders/order'
import { keptLines } from '#shared/orders/order-rules'
import { isThroughStripe } from '#shared/orders/stripe-refunds'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import type { SaleSummary, SaleSummaryPart } from '#shared/selling/sale-summary'
import { actionOf, type Making } from '../sales/order-transactions'

/** Summarises the tickets and money involved when these tickets become an order. */
export function summaryOfSale(
  lines: readonly TicketLine[],
  { currency, making }: { currency: string; making: Making },
): SaleSummary {
  const paid = making.status === 'reserved' ? [] : making.payments.map(partOf)
  return { action: actionOf(making), ...ticketsOf(lines), currency, paid, back: [] }
}

/**
 * Summarises the tickets and money involved when a step turns `before` into `after`.
 * @returns undefined if no money moves
 */
export function summaryOfStep(before: Order, after: Order, action: string): SaleSummary | undefined {
  const { number, currency } = before
  const known = new Set(before.payments.map(({ paymentId }) => paymentId))
  const paid = after.payments.filter(({ paymentId }) => !known.has(paymentId)).map(partOf)
  const back = after.refunds
    .filter(
      ({ refundId, status }) =>
        !before.refunds.some(old => old.refundId === refundId && old.status === status),
    )
    .filter(({ reopens, status }) => !reopens || status !== 'due')
  if (paid.length + back.length === 0) return undefined
  // Stripe's refunds are sent without the cashier, who must not be told to pay them as well.
  const byHand = back.filter(refund => !isThroughStripe(refund)).map(partOf)
  return { action, number, ...ticketsOf(keptLines(before)), currency, paid, back: byHand }
}

export const movesCash = ({ paid, back }: SaleSummary): boolean =>
  [...paid, ...back].some(({ method }) => method === 'cash')

function ticketsOf(lines: readonly TicketLine[]) {
  const events = [...new Map(lines.map(line => [line.eventId, line])).values()]
  return {
    eventNames: events.map(line => line.eventName),
    eventStarts: events.map(line => line.eventStart),
    tickets: lines.length,
  }
}

function partOf(part: SaleSummaryPart & { roundingMinor?: number | undefined }): SaleSummaryPart {
  return {
    method: part.method,
    amountMinor: movedMinor(part),
    ...(part.tenderedMinor !== undefined && { tenderedMinor: handedMinor(part) }),
  }
}
