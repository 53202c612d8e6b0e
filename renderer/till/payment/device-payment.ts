import { z } from 'zod'
import { handedMinor, movedMinor } from '#shared/domain/cash'
import { instant } from '#shared/domain/event'
import { id } from '#shared/domain/ids'
import { amountMinor, currency } from '#shared/domain/money'
import { type Order, ticketLine } from '#shared/domain/order'
import { isCollected, openCard } from '#shared/domain/order-rules'
import { accountOf, labelOf } from '../rules/account'

/** An order that waits for a device's word, as the cashier has to know it. */
export const devicePayment = z.object({
  orderId: id,
  /** The card that the device is asked for now. */
  paymentId: id,
  number: z.string(),
  currency,
  totalMinor: amountMinor,
  cardMinor: amountMinor,
  /** What each card of it pays, the charged ones first; the next one after them is asked now. */
  cards: z.array(z.object({ amountMinor, isCharged: z.boolean() })),
  /** The cash beside them that is in the cashier's hand, and what of it is change. */
  cashMinor: amountMinor,
  changeMinor: amountMinor,
  /** It was reserved before: without the money it is so again. */
  isCollected: z.boolean(),
  label: z.string(),
  begunAt: instant,
  lines: z.array(ticketLine),
})
export type DevicePayment = z.infer<typeof devicePayment>

export function devicePaymentOf(order: Order): DevicePayment {
  const { orderId, number, currency: code, totalMinor, lines, startedAt } = order
  const card = openCard(order)
  const cash = order.payments.filter(({ method, status }) => method === 'cash' && status === 'pending')
  const cashMinor = cash.reduce((sum, paid) => sum + handedMinor(paid), 0)
  const ofCards = order.payments.filter(
    ({ method, status }) =>
      method === 'card' && (status === 'pending' || (status === 'captured' && order.status === 'paying')),
  )
  return {
    orderId,
    number,
    currency: code,
    totalMinor,
    lines,
    paymentId: card?.paymentId ?? orderId,
    cardMinor: card?.amountMinor ?? 0,
    cards: ofCards.map(({ amountMinor: minor, status }) => ({
      amountMinor: minor,
      isCharged: status === 'captured',
    })),
    cashMinor,
    changeMinor: cash.reduce((left, paid) => left - movedMinor(paid), cashMinor),
    isCollected: isCollected(order),
    label: labelOf(accountOf({ lines, currency: code }, [])),
    begunAt: card?.at ?? startedAt,
  }
}

/**
 * What is said last of it, under the id of its step: the device charged, did not, charged although nobody takes the
 * tickets, or another way to pay takes its place.
 */
export const lastWord = z.object({
  operationId: id,
  says: z.enum(['charged', 'not-charged', 'refund-due', 'instead']),
})
export type LastWord = z.infer<typeof lastWord>
