import { Refusal } from '#shared/contract/refusals'
import type { ProcedureName, Service } from '#shared/contract/service'
import type { Event } from '#shared/events/event'
import type { Order, Place, StepId } from '#shared/orders/order'
import type { StepName } from '#shared/orders/steps'
import { ownMethodsOf } from '../../../data/replica'
import type { TerminalParts } from '../../../terminal/uses'
import { agoMs } from '../../../terminal/venue-clock'
import { type AgoMs, changeLimits } from '../../settings'
import type { OpenBasket, OpenBaskets } from '../baskets/open-basket'
import type { DoneStep } from '../done-step'
import type { Journal } from '../journal'
import { unlessIllegible } from '../journal/recovering'
import type { Approved, Seller } from '../seller'
import { askCardPlan } from './asked-cards'
import {
  type BankPayment,
  type NewGiftCard,
  paidByAgencyPlan,
  paidByBankPlan,
  paidByShopPlan,
  type Rebooking,
  rebookingPlan,
  type ShopRefund,
  toGiftCardPlan,
} from './called-off-money'
import { cancelledEventPlan, giveUpPlan } from './cancelled-events'
import { type CardPaymentResolution, payInsteadPlan, settlePaymentPlan } from './card-payments'
import { createOrderChanger, type OrderChanger } from './change-order'
import { changeReservationPlan } from './changed-reservations'
import { correctPaymentPlan, correctTenderedPlan } from './corrections'
import { depositPlan } from './deposits'
import { exchangePlan, swapPlan } from './exchanges'
import { returnCreditPlan } from './gift-credit'
import { cancelInvoicePlan } from './invoices'
import { otherDatePlan } from './other-date'
import { paidBackPlan } from './paid-back'
import { refundPlan, voidPlan } from './refunds'
import { reissuePlan } from './reissue'
import { adoptPlan, collectPlan, extendPlan, type ReleaseReason, releasePlan } from './reservations'
import type { PlanStep, StepPlan } from './step-plan'
import {
  notePaymentPlan,
  refundedByStripePlan,
  refundFailedPlan,
  refundThroughStripePlan,
  type StripeFacts,
} from './stripe-payments'
import type { CollectionTender } from './tenders'

export type { RefundMethod } from './tenders'

type ServedOtherwise =
  | 'get'
  | 'find'
  | 'performances'
  | 'ofSeat'
  | 'view'
  | 'releaseReservation'
  | 'splitReservation'
  | 'settleStep'

type WithWrites = StepId & Pick<StepPlan, 'also'>

interface OnlineCollection {
  payments: readonly CollectionTender[]
  guest: Pick<Order, 'buyer' | 'customerName' | 'isForGuest'> | undefined
}

/** All changes to an existing order. Each is one transaction, applied exactly once. */
export interface OrderChanges
  extends Service<'orders', Exclude<ProcedureName<'orders'>, ServedOtherwise>, Approved> {
  /** Refunds an order's tickets for a cancelled event. Cancelling the event counts as the approval. */
  refundEvent(by: Seller, step: StepId & { eventId: string }): Promise<Order>
  /**
   * Refunds a double sale, or tickets for a postponed event. Postponing the event counts as the approval, and a double
   * sale needs no approval.
   */
  giveUp(by: Approved, step: StepId & { event: Event; places: readonly Place[] }): Promise<Order>
  toGiftCard(by: Approved, step: StepId & NewGiftCard): Promise<Order>
  /** Exchanges the tickets that a cancellation or postponement returned for those in a basket. */
  exchangeLost(by: Approved, step: StepId & { lostIn: string; basketId: string }): Promise<Order>
  beginRebooking(by: Approved, step: StepId & Rebooking): Promise<Order>
  paidByBank(by: Approved, step: StepId & BankPayment): Promise<Order>
  paidByAgency(by: Approved, step: StepId & Pick<BankPayment, 'lostIn'>): Promise<Order>
  paidByShop(by: Approved, step: StepId & ShopRefund): Promise<Order>
  releaseReservation(by: Approved, step: StepId & ReleaseReason): Promise<Order>
  adoptReservation(by: Approved, step: StepId & { buyer: string }): Promise<Order>
  /** Collects a reservation whose cards were charged elsewhere, without waiting for a device. */
  collectPaid(by: Approved, step: StepId & { payments: readonly CollectionTender[] }): Promise<Order>
  /** Like `collect`, for a card that was authorised online. It also names the buyer of an order from the online shop. */
  collectOnline(by: Approved, step: StepId & OnlineCollection): Promise<Order>
  /** Like `settlePayment`, with the result that Stripe has reported. */
  settleStripePayment(by: Approved, step: WithWrites & CardPaymentResolution): Promise<Order>
  notePayment(by: Approved, step: WithWrites & { facts: StripeFacts }): Promise<Order>
  refundThroughStripe(by: Approved, step: StepId & { lostIn(order: Order): string[] }): Promise<Order>
  refundedByStripe(by: Approved, step: StepId & { refundId: string }): Promise<Order>
  refundFailed(by: Approved, step: WithWrites & { refundId: string }): Promise<Order>
  /** Increments the issue number of reprinted tickets. */
  reissue(by: Approved, step: StepId & { places: readonly Place[] }): Promise<Order>
  /** Determines a step's final outcome. Returns the updated order, or undefined if the step can never be applied. */
  settleStep(step: StepId): Promise<Order | undefined>
  /** Settles the steps that an earlier run of this terminal left open. */
  recoverSteps(): Promise<void>
}

type StepExtras = Omit<DoneStep, 'order' | 'operationId'>

interface OrderChangesOptions extends TerminalParts {
  journal: Journal
  baskets: OpenBaskets
  onDone(done: DoneStep): void
}

export function createOrderChanges(options: OrderChangesOptions): OrderChanges {
  const { connection, replica, terminalId, clock, journal, baskets, log } = options
  const orders: OrderChanger = createOrderChanger(options)
  const ago: AgoMs = (order, at) =>
    agoMs(order, at, replica.state.presences, { terminalId, nowMs: clock.now() })
  const limits = () => ({ ...changeLimits(replica), agoMs: ago })
  const told =
    ({ operationId }: StepId, more: StepExtras = {}) =>
    (order: Order) => {
      options.onDone({ order, operationId, ...more })
      return order
    }
  const change = (name: StepName, by: Approved, step: StepId, plan: PlanStep, more?: StepExtras) =>
    orders.change(by, step, { name, plan }).then(told(step, more))
  const changeWithWrites = (name: StepName, by: Approved, step: WithWrites, plan: PlanStep) =>
    change(name, by, step, withWrites(step, plan), { isUnattended: true })
  const changeWithBasket = (
    name: StepName,
    by: Approved,
    step: StepId,
    basketId: string,
    plan: (basket: OpenBasket) => PlanStep,
  ) =>
    orders
      .changeAfter(step, work =>
        baskets.withBasket(basketId, async basket => {
          const order = await work(by, { name, plan: plan(basket) })
          baskets.ended(basket, 'sold')
          return order
        }),
      )
      .then(told(step))
  return {
    void: (by, step) => change('void', by, step, voidPlan(connection, by, { ...step, ...limits() })),
    refund: (by, step) => change('refund', by, step, refundPlan(connection, by, step)),
    refundEvent: (by, step) =>
      change(
        'event-refunded',
        { ...by, approvedBy: by.username },
        step,
        cancelledEventPlan(connection, by, step),
        {
          isUnattended: true,
        },
      ),
    giveUp: (by, step) =>
      change(
        'refund',
        { ...by, coveredBy: step.event.postponement?.by ?? by.username },
        step,
        giveUpPlan(connection, by, step),
      ),
    toGiftCard: (by, step) => change('paid-back', by, step, toGiftCardPlan(connection, by, step)),
    returnCredit: (by, step) => change('credit-returned', by, step, returnCreditPlan(connection, by, step)),
    beginRebooking: (by, step) => change('paid-back', by, step, rebookingPlan(by, step)),
    paidByAgency: (by, step) =>
      change('paid-back', by, step, paidByAgencyPlan(by, step), { isUnattended: true }),
    paidByBank: (by, step) => change('paid-back', by, step, paidByBankPlan(by, step), { isUnattended: true }),
    paidByShop: (by, step) => change('paid-back', by, step, paidByShopPlan(by, step), { isUnattended: true }),
    exchange: (by, { basketId, ...step }) =>
      changeWithBasket('exchange', by, step, basketId, basket =>
        exchangePlan(options, by, baskets, { ...step, basket }),
      ),
    exchangeLost: (by, { basketId, lostIn, ...step }) =>
      changeWithBasket('exchange', by, step, basketId, basket =>
        otherDatePlan(connection, by, baskets, { lostIn, basket }),
      ),
    changeReservation: (by, { basketId, ...step }) =>
      basketId === undefined
        ? change('reservation-changed', by, step, changeReservationPlan(options, by, step))
        : changeWithBasket('reservation-changed', by, step, basketId, basket =>
            changeReservationPlan(options, by, { ...step, basket }),
          ),
    adoptReservation: (by, step) =>
      change('reservation-changed', by, step, adoptPlan(step.buyer), { isUnattended: true }),
    setNote: (by, step) => change('note-set', by, step, notePlan(step)),
    askCard: (by, step) => change('card-asked', by, step, askCardPlan({ ...step, terminalId })),
    swap: (by, step) =>
      change('swap', by, step, swapPlan(connection, step), {
        swapped: [
          { orderId: step.orderId, place: step.with.place },
          { orderId: step.with.orderId, place: step.place },
        ],
      }),
    correctPayment: (by, step) =>
      change(
        'payment-corrected',
        by,
        step,
        correctPaymentPlan({ ...step, ...limits() }, ownMethodsOf(replica.state)),
      ),
    correctTendered: (by, step) =>
      change('tendered-corrected', by, step, correctTenderedPlan({ ...step, ...limits() })),
    collect: (by, step) => change('sale', by, step, collectPlan(options, step)),
    collectPaid: (by, step) => change('sale', by, step, collectPlan(options, { ...step, isTaken: true })),
    collectOnline: (by, { guest, ...step }) =>
      change('sale', by, step, (order, numbers) =>
        collectPlan(options, step)({ ...order, ...guest }, numbers),
      ),
    deposit: (by, step) => change('deposit', by, step, depositPlan(connection, { ...step, terminalId })),
    extendReservation: (by, step) =>
      change('reservation-extended', by, step, extendPlan({ ...step, nowMs: clock.now() })),
    releaseReservation: (by, step) =>
      change(`reservation-${step.why}`, by, step, releasePlan(connection, by, step)),
    cancelInvoice: (by, step) =>
      change('invoice-cancelled', by, step, cancelInvoicePlan(connection, by, step)),
    settlePayment: (by, step) =>
      change('card-charged', by, step, settlePaymentPlan(connection, { word: step, terminalId })),
    payInstead: (by, step) =>
      change('card-replaced', by, step, payInsteadPlan(connection, { ...step, terminalId })),
    paidBack: (by, step) => change('paid-back', by, step, paidBackPlan(connection, by, step)),
    settleStripePayment: (by, step) =>
      changeWithWrites('card-charged', by, step, settlePaymentPlan(connection, { word: step, terminalId })),
    notePayment: (by, step) => changeWithWrites('payment-noted', by, step, notePaymentPlan(step.facts)),
    refundThroughStripe: (by, step) =>
      changeWithWrites('paid-back', by, step, refundThroughStripePlan(by, step.lostIn)),
    refundedByStripe: (by, step) => change('paid-back', by, step, refundedByStripePlan(by, step)),
    refundFailed: (by, step) => changeWithWrites('refund-failed', by, step, refundFailedPlan(by, step)),
    reissue: (by, step) => change('reprint', by, step, reissuePlan(step)),
    settleStep: step => orders.settle(step).then(order => order && told(step)(order)),
    async recoverSteps() {
      for (const { operationId, orderId } of [...journal.openSteps.values()])
        await unlessIllegible(log, orderId, async () => {
          const order = await orders.settle({ operationId, orderId })
          log.info(
            { 'event.action': 'step-recovered', 'order.id': orderId, 'step.done': order !== undefined },
            'determined the outcome of an order change',
          )
        })
    },
  }
}

const withWrites =
  ({ also }: WithWrites, plan: PlanStep): PlanStep =>
  async (...planned) => ({ ...(await plan(...planned)), also })

/** Sets an order's note. The text is kept out of the audit trail, because an erasure must be able to remove it. */
function notePlan({ note, seen }: { note: string; seen: string }): PlanStep {
  return order => {
    if ((order.note ?? '') !== seen) throw new Refusal('EDITED_MEANWHILE', { what: order.number })
    return {
      order: { ...order, note: note || undefined },
      action: 'note-set',
      detail: {},
      isUnattended: true,
    }
  }
}
