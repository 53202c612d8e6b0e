import { newId } from '#shared/base/ids'
import type { TerminalClient } from '#shared/contract/index'
import { isRefusal } from '#shared/contract/refusals'
import type { Order, StepId } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { noteCardRefund } from '../../stores/card-refunds'
import { askForShift } from '../../stores/drawers'
import { formatMoney, tillText } from '../../ui/text'
import { failureSentence } from '../../ui/text/failures'
import { lacksShift, type Outcomes, type StepEnd } from '../outcomes'
import type { Notice } from '../rules/notices'
import { withHoldAgain } from '../rules/notices'
import type { TillStore } from '../till-store'
import type { CardDevice, DeviceResult } from './card-device'
import { type DevicePayment, type DeviceResolution, devicePaymentOf } from './device-payment'
import { advance, changeMinorOf, type DeviceStatus, lastSaleOf, type SaleEvent } from './sale'

/** The details printed on the device's slip. */
export interface Slip {
  reference?: string | undefined
  cardLastFour?: string | undefined
}

export type InsteadTenders = Parameters<TerminalClient['orders']['payInstead']>[0]['payments']

export interface DevicePaymentsOptions {
  till: TillStore
  orders: Pick<TerminalClient['orders'], 'get' | 'settlePayment' | 'payInstead'>
  /** This till's card device. */
  device: () => CardDevice
  notify: (notice: Notice | undefined) => void
  outcomes: Outcomes
}

/**
 * Charges an order's cards one after another on an external device, from the pending order through to the final result. A
 * payment ends only when there is an explicit result. After any failure, the customer keeps the places, and the till asks
 * the device or the cashier what happened to the current card payment.
 */
export function createDevicePayments({ till, orders, device, notify, outcomes }: DevicePaymentsOptions) {
  const happened = (event: SaleEvent) => till.setState(({ sale }) => ({ sale: advance(sale, event) }))
  let hanging = new AbortController()

  /** Asks the device to charge the card, or to report on an earlier charge, and waits for the result. */
  async function ask(payment: DevicePayment, how: 'charge' | 'findOut' = 'charge') {
    hanging.abort()
    const own = new AbortController()
    hanging = own
    const { paymentId } = payment
    const coming = device()[how](payment, own.signal)
    if (!coming) return
    happened({ on: 'device-said', is: 'asking' })
    const word = await coming.catch((): DeviceResult => ({ says: 'nothing' }))
    const { sale } = till.getState()
    // The payment was resolved in the meantime, or the till has moved on to another one.
    if (own.signal.aborted || sale.step !== 'device' || sale.payment.paymentId !== paymentId) return
    if (word.says === 'charged') await say('charged', word)
    else happened({ on: 'device-said', is: word.says === 'declined' ? 'declined' : 'unanswered' })
  }

  /** Records the final result, which comes from the device or from the cashier. */
  async function say(says: Exclude<DeviceResolution['says'], 'instead'>, slip: Slip = {}) {
    const { reference, cardLastFour } = slip
    const printed = { ...(reference && { reference }), ...(cardLastFour && { cardLastFour }) }
    await settle(says, step => orders.settlePayment({ ...step, by: 'device', outcome: says, ...printed }))
  }

  async function settle(
    says: DeviceResolution['says'],
    send: (step: StepId & { paymentId: string }) => Promise<Order>,
  ): Promise<void> {
    const { sale } = till.getState()
    if (sale.step !== 'device') return
    hanging.abort()
    const { payment, is } = sale
    const { paymentId } = payment
    const step = { orderId: payment.orderId, operationId: newId() }
    notify(undefined)
    // Store the result before the message is sent, so that the page can query the outcome after a reload.
    happened({ on: 'word', word: { operationId: step.operationId, says } })
    const end = await outcomes.ofStep(step, () => send({ ...step, paymentId }))
    if (!lacksShift(end)) return ended(payment, is, end)
    notTaken(is)
    if (await askForShift()) await settle(says, send)
  }

  const notTaken = (was: DeviceStatus) =>
    happened({ on: 'word-not-taken', is: was === 'asking' ? 'unanswered' : was })

  async function ended(payment: DevicePayment, was: DeviceStatus, end: StepEnd) {
    if (end.how === 'done') return told(payment, end.order)
    // Another user recorded a result first, so use the order's state.
    if (isRefusal(end.refused, 'ORDER_IS')) {
      const order = await orders.get({ orderId: payment.orderId }).catch(() => undefined)
      if (order && openCard(order)?.paymentId !== payment.paymentId) return told(payment, order, true)
    }
    notTaken(was)
    notify(
      end.refused === undefined
        ? { tone: 'warn', ...tillText.tender.wordNotTaken }
        : { tone: 'danger', ...failureSentence(end.refused) },
    )
  }

  /** @param elsewhere true if another user recorded the result first. That user may already have tried the next card. */
  function told({ cashMinor, paymentId }: DevicePayment, order: Order, elsewhere = false) {
    if (order.status === 'paying') {
      const next = devicePaymentOf(order)
      happened({ on: 'next-card', payment: next, is: elsewhere ? 'unanswered' : 'asking' })
      void ask(next, elsewhere ? 'findOut' : 'charge')
      return
    }
    happened({ on: 'settled' })
    const { lines, number, currency, status } = order
    // Check this card's payment and any payment that replaced it.
    const isDeposited = order.payments
      .slice(order.payments.findIndex(payment => payment.paymentId === paymentId))
      .some(payment => payment.takenIn)
    if (isDeposited || (status !== 'released' && status !== 'reserved')) {
      till.setState({ lastSale: lastSaleOf({ order, changeMinor: changeMinorOf(order) }, false) })
      return
    }
    const dueMinor = order.payments.reduce(
      (sum, paid) => (paid.status === 'refund-due' ? sum + paid.amountMinor : sum),
      0,
    )
    const inHand = cashMinor > 0 ? formatMoney(cashMinor, currency) : undefined
    noteCardRefund(order, order.orderId)
    if (dueMinor > 0)
      notify({
        tone: 'danger',
        ...tillText.tender.refundDue(number, dueMinor, currency, inHand),
        ...(device().kind === 'driven' && { next: tillText.tender.refundDueDriven(inHand) }),
        ...(device().kind === 'reader' && { next: tillText.tender.refundDueReader(inHand) }),
      })
    else if (order.steps?.at(-1)?.action === 'paid-back')
      notify({ tone: 'warn', ...tillText.tender.refunded(number, inHand) })
    else if (status === 'reserved') notify({ tone: 'warn', ...tillText.tender.stillReserved(number, inHand) })
    else notify(withHoldAgain({ tone: 'warn', ...tillText.tender.letGo(number, inHand) }, lines))
  }

  /** Queries the device about a payment with no result. If the device cannot be queried, the cashier has to enter the result. */
  function findOut() {
    const { sale } = till.getState()
    if (sale.step === 'device' && sale.is === 'unanswered') void ask(sale.payment, 'findOut')
  }

  /** Starts the charge. If the order was `found` already pending, queries the device for the result instead. */
  function begin(payment: DevicePayment, found: boolean) {
    happened({ on: 'at-device', payment, is: found ? 'unanswered' : 'asking' })
    if (found) findOut()
    else void ask(payment)
  }

  return {
    begin,
    /**
     * Charges the card for an order that is being collected on the order's page. Waits until the till has no other
     * payment open.
     */
    askWhenFree(order: Order) {
      const askNow = () => {
        if (till.getState().sale.step !== 'open') return
        stop()
        begin(devicePaymentOf(order), false)
      }
      const stop = till.subscribe(askNow)
      askNow()
    },
    /** Takes over a payment that another window began, or that was open when the terminal started. */
    takeUp(order: Order) {
      if (till.getState().sale.step === 'open') begin(devicePaymentOf(order), true)
    },
    /** Retries the charge after the device declined or did not respond. */
    askAgain() {
      const { sale } = till.getState()
      if (sale.step === 'device' && sale.is !== 'asking') void ask(sale.payment)
    },
    findOut,
    say,
    /** The cashier reports that the device declined the card. */
    declined: () => happened({ on: 'device-said', is: 'declined' }),
    /** Marks the device's result as unknown. */
    unanswered: () => happened({ on: 'device-said', is: 'unanswered' }),
    /** Pays just the current card's amount by another method. */
    payInstead: (payments: InsteadTenders) =>
      settle('instead', step => orders.payInstead({ ...step, payments })),
    /** Postpones the payment to serve the next customer. The order stays in the list of open payments. */
    later() {
      hanging.abort()
      happened({ on: 'asked-later' })
    },
    /** Resumes a payment that a page reload interrupted. */
    async resume() {
      findOut()
      const { sale } = till.getState()
      if (sale.step !== 'settling' || outcomes.isFollowed(sale.word.operationId)) return
      const { payment, word } = sale
      const end = await outcomes.ofStep({ orderId: payment.orderId, operationId: word.operationId })
      await ended(payment, 'unanswered', end)
      findOut()
    },
  }
}
