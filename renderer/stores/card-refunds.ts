import { create } from 'zustand'
import { newId } from '#shared/base/ids'
import { type RefundByHand, refundByHandOf } from '#shared/cards/refund-by-hand'
import type { Order } from '#shared/orders/order'
import { drivesCards } from './card-terminal'

export interface CardRefund extends RefundByHand {
  /** The till has restarted since, so somebody may have keyed it in already. */
  isFromBefore?: boolean | undefined
  /** The id of the step that confirms it. */
  operationId: string
}

const storageName = 'ticketcd.card-refunds'
const memory: Storage | undefined = globalThis.sessionStorage

/** The card refunds that this window's steps have made due, the oldest first. */
export const useCardRefunds = create<{ refunds: readonly CardRefund[] }>(() => ({
  refunds: JSON.parse(memory?.getItem(storageName) ?? '[]'),
}))
useCardRefunds.subscribe(({ refunds }) => memory?.setItem(storageName, JSON.stringify(refunds)))

/** Adds a reminder, or gives one its new sum. */
export function remindOf(refund: RefundByHand & Pick<CardRefund, 'isFromBefore'>): void {
  useCardRefunds.setState(({ refunds }) => ({
    refunds: [...refunds.filter(other => other.only !== refund.only), { ...refund, operationId: newId() }],
  }))
}

export function noteCardRefund(order: Order, only: string): void {
  const refund = refundByHandOf(order, only)
  if (refund && !drivesCards()) remindOf(refund)
}

export const forgetCardRefund = (only: string): void =>
  useCardRefunds.setState(({ refunds }) => ({ refunds: refunds.filter(refund => refund.only !== only) }))
