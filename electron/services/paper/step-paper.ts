import { isAction } from '#shared/contract/actions'
import type { Order, Place, TicketLine } from '#shared/orders/order'
import { isSamePlace, keptLines } from '#shared/orders/order-rules'
import { hasValidTickets } from '#shared/orders/order-states'
import { creditsOf } from './documents/gift'

/** What a step that was carried out on an order means for paper and drawer. */
export interface StepPrintout {
  /** The step made the order `sold`, so it prints the papers of a sale. */
  isSale: boolean
  /** The tickets that are new with this step. */
  lines: TicketLine[]
  /** The gift cards that it made, if any. */
  gifts?: number[]
  /** Money went in or out: it has a receipt. */
  hasReceipt: boolean
  /** It took a deposit. */
  isDeposit: boolean
  /** It only gave money back, so it has a refund's receipt. */
  isRefund: boolean
  /** Cash went in or out, so the drawer must open. */
  movesCash: boolean
}

/**
 * Reads off `order`, as it stands after the step `operationId`, what that step puts on paper: the tickets that an
 * exchange took, the place that a swap brought, and the receipt of money that was paid or given back.
 */
export function stepPaper(order: Order, operationId: string): StepPrintout {
  const mark = order.steps?.find(step => step.operationId === operationId)
  const payments = order.payments.filter(({ paymentId, takenIn }) =>
    takenIn ? takenIn === operationId : paymentId.startsWith(`${operationId}.`),
  )
  const refunds = order.refunds.filter(
    refund =>
      refund.status !== 'due' &&
      // A due refund is paid by a later step, and carries that step's time.
      (refund.dueSince
        ? isAction(mark?.action, 'paid-back') && refund.at === mark.at
        : refund.operationId === operationId),
  )
  const money = [...payments.filter(({ status }) => status === 'captured'), ...refunds]
  const gifts = creditsOf(order, refunds)
  return {
    ...(gifts.length > 0 && { gifts }),
    isSale: isAction(mark?.action, 'sale') && hasValidTickets(order),
    lines: linesAt(order, order.exchanges?.find(exchange => exchange.operationId === operationId)?.to ?? []),
    isDeposit: payments.some(({ takenIn }) => takenIn !== undefined),
    isRefund: refunds.some(refund => refund.amountMinor > 0) && !isAction(mark?.action, 'exchange'),
    hasReceipt: money.length > 0,
    movesCash: money.some(({ method }) => method === 'cash'),
  }
}

/** The tickets that an order keeps on these places. */
export function linesAt(order: Order, places: readonly Place[]): TicketLine[] {
  return keptLines(order).filter(line => places.some(place => isSamePlace(line, place)))
}
