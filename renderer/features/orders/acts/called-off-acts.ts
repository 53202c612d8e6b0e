import { dueCalledOff } from '#shared/cancelling/called-off'
import { amountOf } from '#shared/drawers/figures'
import type { OrderView } from '#shared/orders/find-orders'
import type { Order, PaymentMethod } from '#shared/orders/order'
import { isThirdParty, mustChooseRefund, owedBy, traitsOf } from '#shared/orders/payment-methods'
import { dueFromShops } from '#shared/orders/shop-money'
import { isReadyForStripe } from '#shared/orders/stripe-refunds'
import { sum } from '#shared/orders/worth'
import { drivesCards } from '../../../stores/card-terminal'
import { inCash } from '../../../stores/terminal'
import { terminal } from '../../../transport'
import { formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodNamed } from '../../../ui/text/method-names'
import { stripeSentences } from './money-back'
import { steps } from './steps'

/* One-key actions for a customer whose performance was cancelled or postponed. */

const dueOn = ({ payments, refunds }: Order) =>
  [...payments, ...refunds.map(refund => ({ ...refund, method: owedBy(refund) }))].filter(
    ({ status }) => status === 'due' || status === 'refund-due',
  )

/** An order's refunds due, by payment method. Cash is rounded to the amount that will be paid. */
function dueByMethod(order: Order, due = dueOn(order)): [PaymentMethod, number][] {
  const { currency } = order
  return [...new Set(due.map(refund => refund.method))].map(method => {
    const amounts = due.filter(refund => refund.method === method).map(refund => refund.amountMinor)
    return [method, sum(method === 'cash' ? amounts.map(minor => inCash(minor, currency)) : amounts)]
  })
}

export const dueInCashMinor = (order: Order): number => new Map(dueByMethod(order)).get('cash') ?? 0

export const dueInWords = (order: Order): string =>
  dueByMethod(order)
    .map(([method, minor]) =>
      traitsOf({ method }).refundTo || isThirdParty({ method })
        ? ordersText.detail.money(minor, order.currency, methodNamed(method))
        : formatMoney(minor, order.currency),
    )
    .join(', ')

/**
 * Whether the refund can be paid immediately. A bank transfer, or a refund on a standalone card terminal, must be made
 * before it is recorded. Payments taken by anybody else need checking first.
 */
export const leavesAtOnce = (order: Order): boolean =>
  dueFromShops(order).length === 0 &&
  !mustChooseRefund(order.payments) &&
  dueOn(order).every(due =>
    due.stripe
      ? isReadyForStripe(order, due)
      : due.method === 'cash' || (due.method === 'card' && drivesCards()),
  )

export function payBack(order: Order): void {
  const { orderId, currency } = order
  const due = dueOn(order)
  const next = dueByMethod(
    order,
    due.filter(({ stripe }) => !stripe),
  )
    .map(([method, minor]) => ordersText[method === 'cash' ? 'handOut' : 'toDrivenCard'](minor, currency))
    .concat(stripeSentences(order, due))
    .join(' ')
  void steps.run({ orderId, act: 'paid-back', did: ordersText.did['paid-back'], next }, ids =>
    terminal.orders.paidBack(ids),
  )
}

/** The value of the new gift card that the customer can have instead. */
export const newCardMinor = ({ order, automaticCreditMinor = 0 }: OrderView): number =>
  amountOf(dueCalledOff(order)) + automaticCreditMinor
