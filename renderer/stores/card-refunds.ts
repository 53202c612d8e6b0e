import { create } from 'zustand'
import { newId } from '#shared/base/ids'
import { type RefundByHand, refundByHandOf } from '#shared/cards/refund-by-hand'
import type { Order } from '#shared/orders/order'
import { drivesCards } from './card-terminal'

export interface CardRefund extends RefundByHand {
  /** The refund predates the till's last restart, so it may already have been keyed in. */
  isFromBefore?: boolean | undefined
  /** The id of the step that confirms the refund. */
  operationId: string
}

const storageName = 'ticketcd.card-refunds'
const memory: Storage | undefined = globalThis.sessionStorage

/** The card refunds due as a result of this window's steps, oldest first. */
export const useCardRefunds = create<{ refunds: readonly CardRefund[] }>(() => ({
  refunds: JSON.parse(memory?.getItem(storageName) ?? '[]'),
}))
useCardRefunds.subscribe(({ refunds }) => memory?.setItem(storageName, JSON.stringify(refunds)))

/** Adds a reminder, or updates the amount of an existing one. */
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
