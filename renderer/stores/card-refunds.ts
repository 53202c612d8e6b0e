import { create } from 'zustand'
import { newId } from '#shared/base/ids'
import { amountOf } from '#shared/drawers/figures'
import type { Order } from '#shared/orders/order'
import { drivesCards } from './card-terminal'

/** Money that the cashier must key into the card terminal. `only` is the step that made it due, or the order if it was charged and not sold. */
export interface CardRefund {
  orderId: string
  number: string
  only: string
  amountMinor: number
  currency: string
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

/** What a step has made due to cards, and nobody has confirmed yet. */
export const dueToCardsMinor = ({ orderId, payments, refunds }: Order, only: string): number =>
  amountOf(
    only === orderId
      ? payments.filter(own => own.status === 'refund-due')
      : refunds.filter(own => own.operationId === only && own.method === 'card' && own.status === 'due'),
  )

export function noteCardRefund(order: Order, only: string): void {
  const amountMinor = dueToCardsMinor(order, only)
  // The guest of a postponed performance may still choose a gift card or another date.
  const isOpen = order.refunds.some(own => own.operationId === only && own.postponedEventId)
  if (amountMinor === 0 || isOpen || drivesCards()) return
  const { orderId, number, currency } = order
  const refund = { orderId, number, only, amountMinor, currency, operationId: newId() }
  useCardRefunds.setState(({ refunds }) => ({
    refunds: [...refunds.filter(own => own.only !== only), refund],
  }))
}

export const forgetCardRefund = (only: string): void =>
  useCardRefunds.setState(({ refunds }) => ({ refunds: refunds.filter(own => own.only !== only) }))
