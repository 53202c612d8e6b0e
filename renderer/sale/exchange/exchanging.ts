import { newId } from '#shared/base/ids'
import { formatMoney } from '#shared/base/money'
import { isRefusal } from '#shared/contract/refusals'
import type { Order, StepId, TicketLine } from '#shared/orders/order'
import { openCard } from '#shared/orders/order-rules'
import { traitsOf } from '#shared/orders/payment-methods'
import { sum } from '#shared/orders/worth'
import type { DisplayedBasket } from '../../stores/baskets'
import { askForShift } from '../../stores/drawers'
import { tillText } from '../../ui/text'
import { lacksShift, type StepEnd } from '../outcomes'
import type { Slip } from '../payment/device'
import { handedBack, openSale } from '../payment/sale'
import type { ApprovalRequest } from '../prompts'
import { noticeOf } from '../rules/notices'
import { placeOf } from '../rules/places'
import {
  type Exchanged,
  type ExchangeInProgress,
  type ExchangeSettlement,
  mayLeave,
  stop,
} from './exchange-store'
import { type ExchangingOptions, exchangeMoves } from './moves'

/** The settlement's card amount, in minor units; 0 without a card. */
const cardMinorOf = ({ payments }: ExchangeSettlement) =>
  payments.reduce((sum, { method, amountMinor }) => (method === 'card' ? sum + amountMinor : sum), 0)

/** If the basket's hold has less time left than this, it is extended before a card is charged. */
const shortMs = 180_000

/**
 * Exchanges an order's tickets for those in the basket. Runs one attempt at a time, under the exchange's operation id.
 * After a lost response, polls the terminal until the outcome is certain.
 */
export function createExchanging(options: ExchangingOptions) {
  const { till, exchanges, orders, basket, extend, notify, askApproval, now, outcomes } = options
  const { current, stand, takeTill, backToChoosing, held, givesAway } = exchangeMoves(options)

  const askForApproval = (orderId: string, { to }: ExchangeSettlement, go: ApprovalRequest['go']) =>
    askApproval({
      step: current()?.isReserved ? 'reservation-changed' : 'exchange',
      about: orderId,
      backBy: to?.method,
      go,
    })

  async function send(settlement: ExchangeSettlement, approval?: string) {
    const exchange = current()
    if (!exchange) return
    const { orderId, operationId, places, isReserved } = exchange
    // Store the state before the first message is sent.
    stand({ is: 'sending', settlement, sentAt: now() })
    const { lines } = basket() ?? { lines: [] }
    const end = await outcomes.ofStep(exchange, async () => {
      const basketId = await held()
      const step = { orderId, operationId, basketId, approval }
      const from = places.map(placeOf)
      if (isReserved) return orders.changeReservation({ ...step, ...(from.length > 0 && { without: from }) })
      return orders.exchange({ ...step, ...settlement, from })
    })
    ended(end, lines, approval)
  }

  function ended(end: StepEnd, lines: DisplayedBasket['lines'], approval?: string) {
    const exchange = current()
    if (!exchange || !('settlement' in exchange.stands)) return
    const { stands } = exchange
    if (end.how === 'done') {
      const nothing = { basketId: undefined, orderId: undefined, picks: [], asked: [] }
      // Clear the last sale: the exchange is now the till's latest action.
      till.setState({ ...nothing, sale: openSale, lastSale: undefined })
      exchanges.setState({ exchange: undefined, stopped: undefined, done: exchangedOf(exchange, end) })
      return
    }
    const { refused } = end
    if (isRefusal(refused, 'APPROVAL_NEEDED') || lacksShift(end)) {
      const { settlement } = stands
      const isCharged = cardMinorOf(settlement) > 0
      if (isCharged) stand({ is: 'card', settlement, charged: true })
      else backToChoosing()
      const again = (yes?: string) => void (isCharged ? charged({}, yes) : settle(settlement, yes))
      if (lacksShift(end)) void askForShift().then(hasShift => hasShift && again(approval))
      else askForApproval(exchange.orderId, settlement, again)
      return
    }
    // If there is no refusal, a check has confirmed that the step did not happen. A delayed copy can no longer take
    // effect, and a retry needs a new id.
    const fresh = refused === undefined ? { operationId: newId() } : {}
    if (cardMinorOf(stands.settlement) > 0)
      stand({ is: 'card', settlement: stands.settlement, charged: true }, fresh)
    else backToChoosing(fresh)
    notify(
      refused === undefined
        ? notMade(exchange, stands.settlement)
        : noticeOf({ failure: refused, lines: isRefusal(refused, 'HOLD_EXPIRED') ? lines : [] }),
    )
  }

  let isAsking = false

  /** Runs order steps other than the exchange, one at a time. A failure shows a notice, unless the cause is a missing shift. */
  async function carryOutBeside(send: (step: StepId) => Promise<Order>): Promise<StepEnd | undefined> {
    const exchange = current()
    if (!exchange || isAsking) return undefined
    isAsking = true
    const step = { orderId: exchange.orderId, operationId: newId() }
    const end = await outcomes
      .ofStep(step, () => send(step))
      .finally(() => {
        isAsking = false
      })
    if (end.how === 'not-done' && !lacksShift(end))
      notify(end.refused === undefined ? notMade(exchange) : noticeOf({ failure: end.refused, lines: [] }))
    return end
  }

  /** @returns whether the exchange is back in the `choosing` state */
  async function sayNotCharged(): Promise<boolean> {
    const { stands, cardPaymentId: paymentId } = current() ?? {}
    if (stands?.is !== 'card' || !paymentId) return false
    const end = await carryOutBeside(step =>
      orders.settlePayment({ ...step, paymentId, by: 'device', outcome: 'not-charged' }),
    )
    // Another user may already have recorded this on the order's page.
    const isSaid = end?.how === 'done' || (end?.how === 'not-done' && isRefusal(end.refused, 'ORDER_IS'))
    if (isSaid) backToChoosing()
    return isSaid
  }

  /** The supervisor's approval, kept while the card device is processing the exchange's payment. */
  let approvedBefore: string | undefined

  /**
   * Completes the exchange with the given payments or refund method. Any card is charged first.
   * @param approval a supervisor's approval, if the exchange gives something away
   */
  async function settle(settlement: ExchangeSettlement, approval?: string): Promise<void> {
    if (!takeTill()) return
    const amountMinor = cardMinorOf(settlement)
    if (amountMinor === 0) return send(settlement, approval)
    // Hold the places before charging a card for them.
    try {
      await held()
      const { deadlineAt = 0 } = basket() ?? {}
      if (deadlineAt - performance.now() < shortMs) await extend().catch(() => {})
    } catch (failure) {
      backToChoosing()
      notify(noticeOf({ failure, lines: basket()?.lines ?? [] }))
      return
    }
    const { orderId = '' } = current() ?? {}
    // Likewise, get the approval before charging the card.
    if (approval === undefined && givesAway()) {
      backToChoosing()
      askForApproval(orderId, settlement, yes => void settle(settlement, yes))
      return
    }
    approvedBefore = approval
    const withCash = settlement.payments.some(payment => traitsOf(payment).isInDrawer)
    const end = await carryOutBeside(step => orders.askCard({ ...step, amountMinor, withCash }))
    if (end?.how === 'done') {
      const cardPaymentId = openCard(end.order)?.paymentId
      stand({ is: 'card', settlement, charged: false }, { cardPaymentId })
    } else backToChoosing()
    if (lacksShift(end) && (await askForShift())) await settle(settlement, approval)
  }

  /** Sends the exchange once the cashier confirms that the card was charged. A retry uses the same charge. */
  async function charged(printed: Slip = {}, approval = approvedBefore) {
    const stands = current()?.stands
    if (stands?.is !== 'card' || isAsking) return
    notify(undefined)
    const payments = stands.settlement.payments.map(payment =>
      payment.method === 'card' ? { ...payment, ...printed } : payment,
    )
    await send({ ...stands.settlement, payments }, approval)
  }

  let goingBack: Promise<boolean> | undefined

  return {
    /** Starts an exchange of these tickets. @returns false while another exchange is being paid or checked */
    begin(order: Order, lines: readonly TicketLine[]): boolean {
      const { exchange } = exchanges.getState()
      if (exchange && !mayLeave(exchange)) return false
      const { orderId, number } = order
      const places = lines.map(placeOf)
      const next = {
        orderId,
        number,
        operationId: newId(),
        currency: order.currency,
        places,
        ...(order.status === 'reserved' && { isReserved: true }),
        order,
        stands: { is: 'waiting' as const },
      }
      exchanges.setState({
        exchange: next,
        done: undefined,
        stopped: exchange && stop(exchange, 'left').stopped,
      })
      return true
    },
    settle: (settlement: ExchangeSettlement) => settle(settlement),
    charged: (printed?: Slip) => charged(printed),
    /** Records that the card was not charged, or that the charge was reversed. */
    async notCharged() {
      if (isAsking) return
      goingBack = sayNotCharged()
      await goingBack.finally(() => {
        goingBack = undefined
      })
    },
    /** While "not charged" is being recorded, returns a promise of whether the cashier can choose another payment method. */
    goingBack: () => goingBack,
    /**
     * Handles a missing result from the device. The payment stays open on the order, and the till is freed for the next
     * customer.
     */
    unanswered() {
      const { exchange } = exchanges.getState()
      if (exchange?.stands.is !== 'card' || isAsking) return
      backToChoosing()
      exchanges.setState(stop(exchange, 'unanswered'))
    },
    /**
     * Ends the exchange if its card charge was recorded on the order's page. Confirming the charge here as well would
     * record it twice.
     */
    follow({ payments }: Order) {
      const { exchange } = exchanges.getState()
      if (exchange?.stands.is !== 'card' || isAsking) return
      if (payments.find(payment => payment.paymentId === exchange.cardPaymentId)?.status !== 'refund-due')
        return
      backToChoosing()
      exchanges.setState(stop(exchange, 'settledThere'))
    },
    /** Cancels the exchange. The order is unchanged, and the new places are released. */
    leave() {
      const exchange = current()
      if (exchange && mayLeave(exchange) && till.getState().underWay === 0)
        exchanges.setState(stop(exchange, 'left'))
    },
    /** Resumes an exchange that a page reload interrupted. */
    async resume() {
      const exchange = current()
      if (!exchange || mayLeave(exchange)) return
      till.setState({ sale: { step: 'exchanging' } })
      if (exchange.stands.is === 'sending' && !outcomes.isFollowed(exchange.operationId))
        ended(await outcomes.ofStep(exchange), basket()?.lines ?? [])
    },
  }
}

/** Reads a completed exchange's change or refund from its order. */
function exchangedOf(
  { operationId, orderId, number }: ExchangeInProgress,
  { order, wasLost }: StepEnd & { how: 'done' },
): Exchanged {
  const made = order.exchanges?.find(one => one.operationId === operationId)
  const paid = order.payments.filter(({ paymentId }) => paymentId.startsWith(`${operationId}.`))
  const changeMinor = paid.reduce(
    (sum, { amountMinor, tenderedMinor = amountMinor }) => sum + tenderedMinor - amountMinor,
    0,
  )
  const refunds = order.refunds.filter(refund => refund.operationId === operationId)
  return {
    orderId,
    number,
    currency: order.currency,
    checked: wasLost,
    changeMinor,
    tickets: made?.from.length ?? 0,
    differenceMinor: made?.differenceMinor ?? 0,
    back: handedBack(refunds),
    ...(refunds.some(({ status }) => status === 'due') && { dueIn: operationId }),
    ...(order.status === 'reserved' && { reservedMinor: order.totalMinor }),
  }
}

/** The cashier may be holding cash for the exchange. If a card was also charged, the cash is kept for the retry. */
function notMade({ currency }: ExchangeInProgress, settlement: ExchangeSettlement = { payments: [] }) {
  const { what, next } = tillText.exchange.notMade
  const cashMinor = sum(
    settlement.payments.map(payment =>
      payment.method === 'cash' ? (payment.tenderedMinor ?? payment.amountMinor) : 0,
    ),
  )
  const cash = currency && cashMinor > 0 && cardMinorOf(settlement) === 0 && formatMoney(cashMinor, currency)
  return { tone: 'warn' as const, what, next: next(cash || undefined) }
}
