import { canPayAgain, dueCalledOff } from '#shared/cancelling/called-off'
import { Refusal } from '#shared/contract/refusals'
import { amountOf } from '#shared/drawers/figures'
import { owedIn } from '#shared/orders/gift-credit'
import type { Order, Refund } from '#shared/orders/order'
import { dueFromThirdParty, isThirdParty, traitsOf } from '#shared/orders/payment-methods'
import { dueFromShops } from '#shared/orders/shop-money'
import type { Connection } from '../../../cluster/etcd/model'
import { put } from '../../../cluster/etcd/txn'
import { keyspace } from '../../../data/keyspace'
import type { Seller } from '../seller'
import { withCreditDue } from './gift-credit'
import { asPaid } from './refunds'
import type { Other, PlanStep, StepNumbers, StepPlan } from './step-plan'

/* Other ways to settle the refunds for a cancelled or postponed performance. None of them touches a drawer. */

export interface NewGiftCard {
  code: string
  creditMinor?: number | undefined
}

/** @throws Refusal `EDITED_MEANWHILE` if nothing is due any more, `CODE_TAKEN` */
export const toGiftCardPlan =
  (connection: Connection, by: Seller, { code, creditMinor }: NewGiftCard): PlanStep =>
  async (before, numbers) => {
    const { order, others } = creditMinor
      ? await withCreditDue(connection, by, before, numbers, { kind: 'automatic', amountMinor: creditMinor })
      : { order: before, others: [] }
    const due = requireSome(order, dueCalledOff(order))
    const paid = ontoNewCard(by, order, numbers, { code, due, spendsMinor: 0 })
    return {
      ...paid,
      others: [...others, ...(paid.others ?? [])],
      isOtherWay: dueFromThirdParty(before).length > 0,
    }
  }

export interface Rebooking {
  /** The step that cancelled the tickets. */
  lostIn: string
  newOrderId: string
  /** The order that an earlier attempt started, and that can no longer be created. */
  insteadOf: string | undefined
  code: string
  costsMinor: number
}

/**
 * Records the single order that replaces cancelled tickets, and puts their value on the gift card that will pay for it.
 * @throws Refusal `EDITED_MEANWHILE` if the money has already been refunded, or another till won the race
 */
export const rebookingPlan =
  (by: Seller, { lostIn, newOrderId, insteadOf, code, costsMinor }: Rebooking): PlanStep =>
  (order, numbers) => {
    const { rebooked = [] } = order
    const refunds = order.refunds.filter(refund => refund.operationId === lostIn)
    if (
      !canPayAgain(order, refunds) ||
      rebooked.findLast(rebooking => rebooking.lostIn === lostIn)?.orderId !== insteadOf
    )
      throw new Refusal('EDITED_MEANWHILE', { what: order.number })
    const entry = { operationId: numbers.operationId, lostIn, orderId: newOrderId }
    const due = refunds.filter(refund => refund.status === 'due')
    return ontoNewCard(by, { ...order, rebooked: [...rebooked, entry] }, numbers, {
      code,
      due,
      spendsMinor: costsMinor,
    })
  }

export interface BankPayment {
  /** The steps that made the refund due. */
  lostIn: readonly string[]
  reference: string
}

/** A refund that was due to a card is also recorded as a transfer, because it was paid directly from the bank account. */
export const paidByBankPlan =
  (by: Seller, { lostIn, reference }: BankPayment): PlanStep =>
  (order, numbers) => {
    const due = requireSome(
      order,
      dueCalledOff(order).filter(
        refund =>
          lostIn.includes(owedIn(refund)) &&
          !traitsOf(refund).isInDrawer &&
          !isThirdParty(refund) &&
          !refund.stripe,
      ),
    )
    const paid = paying(order, due, refund => asPaid(refund, by, numbers, { method: 'transfer', reference }))
    return { ...paid, isUnattended: true }
  }

/** Records an agency's payment of the refunds that these steps made due. */
export const paidByAgencyPlan =
  (by: Seller, { lostIn }: Pick<BankPayment, 'lostIn'>): PlanStep =>
  (order, numbers) => {
    const due = requireSome(
      order,
      dueFromThirdParty(order).filter(refund => lostIn.includes(owedIn(refund))),
    )
    return { ...paying(order, due, refund => asPaid(refund, by, numbers)), isUnattended: true }
  }

export interface ShopRefund {
  shop: string
  refundId: string
  reference: string
}

/**
 * Records that a shop has paid a refund to the original payment method.
 * @throws Refusal `ORDER_IS` unless the refund is due from that shop
 */
export const paidByShopPlan =
  (by: Seller, { shop, refundId, reference }: ShopRefund): PlanStep =>
  (order, numbers) => {
    const due = dueFromShops(order).find(
      candidate => candidate.shop === shop && candidate.refund.refundId === refundId,
    )
    if (!due) throw new Refusal('ORDER_IS', { number: order.number, status: order.status })
    const paid = paying(order, [due.refund], refund => ({ ...asPaid(refund, by, numbers), reference }))
    return { ...paid, isUnattended: true }
  }

function requireSome({ number }: Order, due: Refund[]): Refund[] {
  if (due.length === 0) throw new Refusal('EDITED_MEANWHILE', { what: number })
  return due
}

const paying = (order: Order, due: readonly Refund[], pay: (refund: Refund) => Refund): StepPlan => ({
  order: { ...order, refunds: order.refunds.map(refund => (due.includes(refund) ? pay(refund) : refund)) },
  action: 'paid-back',
  detail: { amountMinor: amountOf(due), currency: order.currency },
})

function ontoNewCard(
  by: Seller,
  order: Order,
  numbers: StepNumbers,
  { code, due, spendsMinor }: { code: string; due: readonly Refund[]; spendsMinor: number },
): StepPlan {
  const balanceMinor = amountOf(due)
  const newGiftMinor = balanceMinor - spendsMinor
  const key = keyspace.gift.key(code)
  const card: Other = {
    key,
    modRevision: 0,
    // Nothing is issued: the refunds account for the whole balance.
    ops: [
      put(
        key,
        keyspace.gift.encode({
          balanceMinor,
          issuedMinor: 0,
          currency: order.currency,
          orderId: order.orderId,
        }),
      ),
    ],
    refused: () => new Refusal('CODE_TAKEN', { code }),
  }
  const paid = paying(order, due, refund => ({
    ...asPaid(refund, by, numbers, { method: 'gift', code }),
    ...(refund === due[0] && newGiftMinor > 0 && { newGiftMinor }),
  }))
  return { ...paid, others: due.length > 0 ? [card] : [] }
}
