import { merged } from '#shared/drawers/figures'
import { payingStep } from '#shared/orders/flows'
import type { Order, Refund } from '#shared/orders/order'
import { dueWay } from '#shared/orders/payment-methods'
import { isReadyForStripe, isThroughStripe, obstacleTo } from '#shared/orders/stripe-refunds'
import { sum } from '#shared/orders/worth'
import { movedMinor } from '#shared/selling/cash'
import { drivesCards } from '../../../stores/card-terminal'
import { formatMoney } from '../../../ui/text'
import { ordersText } from '../../../ui/text/later'
import { methodNamed } from '../../../ui/text/method-names'

/** Describes the status of a step's refunds, or what the cashier must do to pay them. All cash is combined into one amount. */
export function moneyBackOf(order: Order, operationId: string): string[] {
  const { refunds, currency, blank: manualTicket, status } = order
  if (manualTicket !== undefined && status === 'void') return [ordersText.voidOfManualTicket]
  const parts = refunds.filter(refund => refund.operationId === operationId && refund.amountMinor > 0)
  const cash = parts.filter(({ method, status }) => method === 'cash' && status !== 'due')
  return [
    ...(cash.length > 0 ? [ordersText.handOut(sum(cash.map(movedMinor)), currency)] : []),
    ...parts.filter(part => !cash.includes(part)).map(part => sentenceOf(part, order)),
  ]
}

/** Whether this step pays out cash, either for its own refund or for a refund that was already due. */
export const paysCash = (order: Order, operationId: string): boolean =>
  order.refunds.some(
    refund =>
      refund.method === 'cash' && refund.status !== 'due' && payingStep(order, refund) === operationId,
  )

/** Says what happens to those of these refunds that go to Stripe payments. */
export function stripeSentences(
  order: Order,
  parts: readonly Pick<Refund, 'stripe' | 'amountMinor'>[],
): string[] {
  const rows = parts.flatMap(({ stripe, amountMinor }) => {
    if (!stripe || amountMinor === 0) return []
    const is = obstacleTo(order, stripe) ?? 'ready'
    return { is: is === 'ready' || is === 'needs-card' ? is : 'frozen', amountMinor } as const
  })
  return merged(rows, ['amountMinor'], ({ is }) => is).map(({ is, amountMinor }) =>
    ordersText.stripe.back[is](formatMoney(amountMinor, order.currency)),
  )
}

function sentenceOf(refund: Refund, order: Order): string {
  const [{ method, status, amountMinor, reference }, { currency }] = [refund, order]
  if (isThroughStripe(refund) && (status !== 'due' || !isReadyForStripe(order, refund)))
    return stripeSentences(order, [refund]).join(' ')
  if (status === 'due' && !dueWay(refund))
    return `${ordersText.isDueBack(amountMinor, currency, undefined)}. ${ordersText.chooseWayBack}`
  if (status === 'due')
    return `${ordersText.isDueBack(amountMinor, currency, methodNamed(refund))}. ${(method === 'card' && !refund.stripe) || refund.postponedEventId ? '' : ordersText.notPaidYet}`.trim()
  if (method === 'card' && !status && !reference)
    return ordersText[drivesCards() ? 'toDrivenCard' : 'toCard'](amountMinor, currency)
  return `${ordersText.did.refund(amountMinor, currency, methodNamed(refund))}.`
}
