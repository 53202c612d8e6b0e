import { Refusal } from '#shared/contract/refusals'
import { openCard } from '#shared/orders/order-rules'
import { obstacleTo } from '#shared/orders/stripe-refunds'
import type { Connection } from '../../cluster/etcd/model'
import { readOrder } from '../orders'
import type { SellingService } from './service'

/**
 * Makes a page's steps agree with the PaymentIntent. The till's own journal identifies a Stripe payment, so a page cannot.
 * @throws Refusal `CARD_UNDECIDED` if a cashier answers for a PaymentIntent that may still succeed
 */
export function withReaderResults(connection: Connection, selling: SellingService): SellingService {
  function chargeOf(paymentId: string, mayOverrule = false) {
    const outcome = selling.atReader(paymentId)
    if (outcome?.is === 'unknown' && !mayOverrule) throw new Refusal('CARD_UNDECIDED', {})
    if (outcome?.is !== 'done') return undefined
    const { reference, cardLastFour, stripe } = outcome
    return { reference, cardLastFour, stripe }
  }
  return {
    ...selling,
    async settlePayment(by, word) {
      const charge = chargeOf(word.paymentId, word.by === 'supervisor')
      const outcome = charge && word.outcome === 'not-charged' ? 'refund-due' : word.outcome
      const order = await selling.settlePayment(by, { ...word, ...charge, outcome })
      const due = order.payments.filter(({ status }) => status === 'refund-due')
      const isAbandoned = order.status === 'released' || order.status === 'reserved'
      if (!isAbandoned || due.length === 0 || due.some(({ stripe }) => !stripe || obstacleTo(order, stripe)))
        return order
      // Cards that were charged for an abandoned sale go back at once. If this fails, they stay due.
      const { orderId, operationId } = word
      return selling
        .paidBack(by, { orderId, operationId: `${operationId}.back`, only: orderId })
        .catch(() => order)
    },
    async payInstead(by, step) {
      if (chargeOf(step.paymentId)) throw new Refusal('CARD_UNDECIDED', {})
      return selling.payInstead(by, step)
    },
    async exchange(by, step) {
      const card = step.payments.find(({ method }) => method === 'card')
      const asked = card && openCard(await readOrder(connection, step.orderId))
      const charge = asked && asked.amountMinor === card.amountMinor && chargeOf(asked.paymentId)
      const payments = step.payments.map(one => (one === card ? { ...one, ...charge } : one))
      return selling.exchange(by, { ...step, payments })
    },
  }
}
