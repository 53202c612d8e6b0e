import { z } from 'zod'
import { id } from '#shared/base/ids'
import { amountMinor, currency } from '#shared/base/money'
import { instant } from '#shared/events/event'
import { depositedMinor } from '#shared/orders/deposits'
import { goodsLine, type Order, ticketLine } from '#shared/orders/order'
import { isCollected, openCard } from '#shared/orders/order-rules'
import { handedMinor, movedMinor } from '#shared/selling/cash'
import { billOfOrder, labelOf } from '../rules/bill'

/** The details shown to the cashier for an order that is waiting for a card device. */
export const devicePayment = z.object({
  orderId: id,
  /** The card payment that the device is currently processing. */
  paymentId: id,
  number: z.string(),
  currency,
  totalMinor: amountMinor,
  isDeposit: z.boolean().optional(),
  cardMinor: amountMinor,
  /** Each card's amount, charged cards first. The first uncharged card is the current one. */
  cards: z.array(z.object({ amountMinor, isCharged: z.boolean() })),
  /** The cash received in addition to the cards, and the change due from it. */
  cashMinor: amountMinor,
  changeMinor: amountMinor,
  /** The order was a reservation, and reverts to a reservation if the payment fails. */
  isCollected: z.boolean(),
  label: z.string(),
  begunAt: instant,
  lines: z.array(ticketLine),
  goods: z.array(goodsLine).optional(),
})
export type DevicePayment = z.infer<typeof devicePayment>

export function devicePaymentOf(order: Order): DevicePayment {
  const { orderId, number, currency: code, lines, goods, startedAt } = order
  const card = openCard(order)
  const cash = order.payments.filter(({ method, status }) => method === 'cash' && status === 'pending')
  const cashMinor = cash.reduce((sum, paid) => sum + handedMinor(paid), 0)
  const ofCards = order.payments.filter(
    ({ method, status, isDeposit }) =>
      method === 'card' &&
      (status === 'pending' || (status === 'captured' && order.status === 'paying' && !isDeposit)),
  )
  return {
    orderId,
    number,
    currency: code,
    totalMinor: askedMinor(order),
    ...(card?.isDeposit && { isDeposit: true }),
    lines,
    ...(goods && { goods }),
    paymentId: card?.paymentId ?? orderId,
    cardMinor: card?.amountMinor ?? 0,
    cards: ofCards.map(({ amountMinor: minor, status }) => ({
      amountMinor: minor,
      isCharged: status === 'captured',
    })),
    cashMinor,
    changeMinor: cash.reduce((left, paid) => left - movedMinor(paid), cashMinor),
    isCollected: isCollected(order),
    label: labelOf(billOfOrder(order)),
    begunAt: card?.at ?? startedAt,
  }
}

/** The amount being paid now: a deposit, or the balance after deposits. */
function askedMinor(order: Order): number {
  const deposits = order.payments.filter(({ isDeposit, status }) => isDeposit && status === 'pending')
  if (deposits.length === 0) return order.totalMinor - depositedMinor(order)
  return deposits.reduce((sum, { amountMinor: minor }) => sum + minor, 0)
}

/**
 * A card payment's final result, with the id of the step that records it. The card was charged, not charged, charged for
 * tickets that are no longer wanted, or replaced by another payment method.
 */
export const lastWord = z.object({
  operationId: id,
  says: z.enum(['charged', 'not-charged', 'refund-due', 'instead']),
})
export type DeviceResolution = z.infer<typeof lastWord>
