import type { WantedPiece } from '#shared/codes/goods-contract'
import { Refusal } from '#shared/contract/refusals'
import { depositedMinor, restMinor } from '#shared/orders/deposits'
import type { Order } from '#shared/orders/order'
import { goodsMinor } from '#shared/orders/order-rules'
import { chargedGoods } from '#shared/selling/charges'
import type { Connection } from '../../../cluster/etcd/model'
import { keyspace } from '../../../data/keyspace'
import type { Uses } from '../../../terminal/uses'
import { goodsOf } from '../sales/goods'
import type { Seller } from '../seller'
import { captured, paidOr, waitingOrSold } from './card-payments'
import { withDepositsBack } from './deposits'
import { giftsSpent } from './gifts'
import { requireNoInvoice } from './invoices'
import type { Other, PlanStep } from './step-plan'
import { chargesFor } from './tax-kind'
import { type CollectionTender, paymentsOf, requirePaid } from './tenders'

/**
 * Pays the balance of a reservation or an invoice and collects it. If the payments include a card, the order first waits
 * for the device (unless `isTaken` is set), and cannot expire or be released while it waits.
 */
export function collectPlan(
  options: Uses<'connection' | 'replica' | 'terminalId'>,
  step: {
    operationId: string
    payments: readonly CollectionTender[]
    goods?: readonly WantedPiece[] | undefined
    isTaken?: boolean
    isForCollection?: boolean | undefined
  },
): PlanStep {
  const { connection, terminalId } = options
  const { operationId, payments, goods, isTaken, isForCollection } = step
  return async (reserved, numbers) => {
    // An earlier attempt in which the card was declined must not determine how the tickets are delivered.
    const { isForCollection: _, ...bought } = goods
      ? await withGoods(options, reserved, goods, operationId)
      : reserved
    const order = { ...bought, ...(isForCollection && { isForCollection }) }
    requirePaid(payments, restMinor(order), order.currency)
    const money = { status: 'pending' as const, askedAt: terminalId, at: numbers.at }
    const asked = paymentsOf(payments, operationId, money)
    const added = isTaken ? asked.map(({ askedAt: _device, ...own }) => captured(own, numbers)) : asked
    const all = [...order.payments, ...added]
    return {
      ...paidOr('payment-begun', waitingOrSold(order, all, { terminalId, numbers })),
      others: await giftsSpent(connection, payments, order.currency),
    }
  }
}

async function withGoods(
  options: Uses<'connection' | 'replica'>,
  order: Order,
  wanted: readonly WantedPiece[],
  addedIn: string,
): Promise<Order> {
  requireNoInvoice(order)
  const { goods: listed } = await goodsOf(options, wanted, { ...order, isPaid: false })
  const isTaxable = listed.some(({ kind }) => kind === 'article')
  const goods = isTaxable ? chargedGoods(order, listed, chargesFor(order, options.replica.state)) : listed
  return {
    ...order,
    goods: [...(order.goods ?? []), ...goods.map(line => ({ ...line, addedIn }))],
    totalMinor: order.totalMinor + goodsMinor(goods),
  }
}

/** Extends a reservation. @throws Refusal `IN_THE_PAST` */
export function extendPlan(step: { until: string; nowMs: number }): PlanStep {
  return order => {
    requireNoInvoice(order)
    requireAhead(step.until, step.nowMs)
    return {
      order: { ...order, reservedUntil: step.until },
      action: 'reservation-extended',
      detail: { until: step.until },
    }
  }
}

/** Gives a reservation its first customer. @throws Refusal `EDITED_MEANWHILE` if it already has one */
export function adoptPlan(buyer: string): PlanStep {
  return order => {
    const { number, lines, totalMinor, currency } = order
    if (order.buyer) throw new Refusal('EDITED_MEANWHILE', { what: number })
    const detail = { tickets: lines.length, totalMinor, currency }
    return { order: { ...order, buyer }, action: 'reservation-changed', detail, isUnattended: true }
  }
}

/** Why a reservation is released: a user asked for it, or it expired at `until`. */
export type ReleaseReason = { why: 'let-go' } | { why: 'expired'; until: string }

/**
 * Releases a reservation and frees its places. Its deposits become refunds due.
 * @throws Refusal `EDITED_MEANWHILE` if an expired reservation has since been extended, or has a deposit or a payment link
 */
export function releasePlan(connection: Connection, by: Seller, step: ReleaseReason): PlanStep {
  return async (order, numbers) => {
    requireNoInvoice(order)
    if (step.why === 'expired' && (order.reservedUntil !== step.until || depositedMinor(order) > 0))
      throw new Refusal('EDITED_MEANWHILE', { what: order.number })
    const { others = [], ...back } = await withDepositsBack(
      connection,
      by,
      { ...order, status: 'released' },
      numbers,
    )
    // The customer may have paid. The link's key is removed only after Stripe has been asked.
    const noLink: Other = {
      key: keyspace.paymentRequest.key(order.orderId),
      modRevision: 0,
      ops: [],
      refused: () => new Refusal('EDITED_MEANWHILE', { what: order.number }),
    }
    return {
      ...back,
      others: step.why === 'expired' ? [...others, noLink] : others,
      action: `reservation-${step.why}`,
      detail: { why: step.why },
    }
  }
}

/** @throws Refusal `IN_THE_PAST` */
export function requireAhead(until: string, nowMs: number): void {
  if (Date.parse(until) <= nowMs) throw new Refusal('IN_THE_PAST', {})
}
