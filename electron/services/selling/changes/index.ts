import type { OpenInvoice } from '#shared/contract/invoices'
import type { Order, PaymentMethod, Place } from '#shared/domain/order'
import type { Connection } from '../../../cluster/model'
import type { Log } from '../../../logging/log'
import type { Replica } from '../../../replica'
import type { Book } from '../../book'
import type { Clock } from '../../clock'
import type { DoneStep } from '../../done-step'
import { agoMs } from '../house-clock'
import type { Journal } from '../journal'
import type { OpenBaskets } from '../open-baskets'
import { unlessIllegible } from '../recovering'
import type { Approved, Seller } from '../seller'
import { askCardPlan } from './asked-cards'
import { cancelledEventPlan } from './cancelled-events'
import { type LastWord, payInsteadPlan, settlePaymentPlan } from './card-payments'
import { type AgoMs, changeLimits } from './change-limits'
import { createOrderChanger, type OrderChanger, type StepId } from './change-order'
import { correctPaymentPlan, correctTenderedPlan } from './corrections'
import { exchangePlan, swapPlan } from './exchanges'
import { cancelInvoicePlan, openInvoices } from './invoices'
import type { PlanStep } from './order-step'
import { refundPlan, voidPlan } from './refunds'
import { reissuePlan } from './reissue'
import { collectPlan, extendPlan, paidBackPlan, type ReleaseReason, releasePlan } from './reservations'
import type { RefundMethod, Tender } from './tenders'

export type { StepId } from './change-order'
export type { RefundMethod, Tender } from './tenders'

/** Everything that can happen to an order after it was made. Each is one transaction, carried out once. */
export interface OrderChanges {
  void(by: Approved, step: StepId & { reason?: string | undefined }): Promise<Order>
  refund(
    by: Approved,
    step: StepId & {
      places: readonly Place[]
      amountMinor: number
      to: RefundMethod
      reason?: string | undefined
    },
  ): Promise<Order>
  /** Gives back everything that an order has of a cancelled event. Whoever cancelled it has said yes to that. */
  refundEvent(by: Seller, step: StepId & { eventId: string }): Promise<Order>
  /** `basketId` holds the new tickets; nothing of it is left after. */
  exchange(
    by: Approved,
    step: StepId & {
      from: readonly Place[]
      basketId: string
      payments: readonly Tender[]
      to: RefundMethod
    },
  ): Promise<Order>
  /** Writes down that a card is asked for what an exchange costs more, before its device is. */
  askCard(by: Approved, step: StepId & { amountMinor: number }): Promise<Order>
  swap(by: Approved, step: StepId & { place: Place; with: { orderId: string; place: Place } }): Promise<Order>
  correctPayment(
    by: Approved,
    step: StepId & { paymentId: string; method: Extract<PaymentMethod, 'cash' | 'card'> },
  ): Promise<Order>
  /** What was handed over in cash was another sum than the one typed. */
  correctTendered(
    by: Approved,
    step: StepId & { paymentId: string; tenderedMinor: number; reason?: string | undefined },
  ): Promise<Order>
  /** Pays what was reserved, or is on an invoice; a card among the payments is waited for. */
  collect(by: Approved, step: StepId & { payments: readonly Tender[] }): Promise<Order>
  extendReservation(by: Approved, step: StepId & { until: string }): Promise<Order>
  releaseReservation(by: Approved, step: StepId & ReleaseReason): Promise<Order>
  /** Lets go of what is on an invoice that nobody pays. */
  cancelInvoice(by: Approved, step: StepId & { reason: string }): Promise<Order>
  /** What is on invoices that are not paid. */
  openInvoices(): Promise<OpenInvoice[]>
  /** Takes the last word on the card that an order waits for. */
  settlePayment(by: Approved, step: StepId & LastWord): Promise<Order>
  /** Pays another way what a card was to pay whose device took nothing. */
  payInstead(by: Approved, step: StepId & { paymentId: string; payments: readonly Tender[] }): Promise<Order>
  paidBack(by: Approved, step: StepId): Promise<Order>
  /** Raises the issue of tickets that are printed again. */
  reissue(by: Approved, step: StepId & { places: readonly Place[] }): Promise<Order>
  /** What became of a step, as a certainty: the order after it, or undefined once it can never be carried out. */
  settleStep(step: StepId): Promise<Order | undefined>
  /** Settles the steps that an earlier life of this terminal left open. */
  recoverSteps(): Promise<void>
}

type Besides = Omit<DoneStep, 'order' | 'operationId'>

export function createOrderChanges(options: {
  connection: Connection
  replica: Replica
  terminalId: string
  clock: Clock
  book: Book
  journal: Journal
  baskets: OpenBaskets
  onDone(done: DoneStep): void
  log: Log
}): OrderChanges {
  const { connection, replica, terminalId, clock, journal, baskets, log } = options
  const orders: OrderChanger = createOrderChanger(options)
  const ago: AgoMs = (order, at) =>
    agoMs(order, at, replica.state.presences, { terminalId, nowMs: clock.now() })
  const limits = () => ({ ...changeLimits(replica), agoMs: ago })
  const told =
    ({ operationId }: StepId, more: Besides = {}) =>
    (order: Order) => {
      options.onDone({ order, operationId, ...more })
      return order
    }
  const change = (by: Approved, step: StepId, plan: PlanStep, more?: Besides) =>
    orders.change(by, step, plan).then(told(step, more))
  return {
    void: (by, step) => change(by, step, voidPlan(connection, by, { ...step, ...limits() })),
    refund: (by, step) => change(by, step, refundPlan(connection, by, step)),
    refundEvent: (by, step) =>
      change({ ...by, approvedBy: by.username }, step, cancelledEventPlan(connection, by, step), {
        isUnattended: true,
      }),
    exchange: (by, { basketId, ...step }) =>
      orders
        .changeAfter(step, work =>
          baskets.withBasket(basketId, async basket => {
            const order = await work(by, exchangePlan(connection, by, baskets, { ...step, basket }))
            baskets.ended(basket, 'sold')
            return order
          }),
        )
        .then(told(step)),
    askCard: (by, step) => change(by, step, askCardPlan({ ...step, terminalId })),
    swap: (by, step) =>
      change(by, step, swapPlan(connection, step), {
        swapped: [
          { orderId: step.orderId, place: step.with.place },
          { orderId: step.with.orderId, place: step.place },
        ],
      }),
    correctPayment: (by, step) => change(by, step, correctPaymentPlan({ ...step, ...limits() })),
    correctTendered: (by, step) => change(by, step, correctTenderedPlan({ ...step, ...limits() })),
    collect: (by, step) => change(by, step, collectPlan(connection, { ...step, terminalId })),
    extendReservation: (by, step) => change(by, step, extendPlan({ ...step, nowMs: clock.now() })),
    releaseReservation: (by, step) => change(by, step, releasePlan(step)),
    cancelInvoice: (by, step) => change(by, step, cancelInvoicePlan(by, step)),
    openInvoices: () => openInvoices(options),
    settlePayment: (by, step) => change(by, step, settlePaymentPlan(connection, { word: step, terminalId })),
    payInstead: (by, step) => change(by, step, payInsteadPlan(connection, { ...step, terminalId })),
    paidBack: (by, step) => change(by, step, paidBackPlan(by)),
    reissue: (by, step) => change(by, step, reissuePlan(step)),
    settleStep: step => orders.settle(step).then(order => order && told(step)(order)),
    async recoverSteps() {
      for (const { operationId, orderId } of [...journal.openSteps.values()])
        await unlessIllegible(log, orderId, async () => {
          const order = await orders.settle({ operationId, orderId })
          log.info(
            { 'event.action': 'step-recovered', 'order.id': orderId, 'step.done': order !== undefined },
            'found out what became of a change of an order',
          )
        })
    },
  }
}
