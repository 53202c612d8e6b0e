import { z } from 'zod'

interface OrderStateTraits {
  /** The state of the order's claims; `none` where its places are free again. */
  keepsPlacesAs: 'reservation' | 'sale' | 'none'
  /** The customer has yet to pay its total. */
  owes: boolean
  /** Reports count its payments and refunds. */
  isRevenue: boolean
}

/** What each state of an order means. The audit has a table of its own, so that it finds a mistake in this one. */
export const orderStates = {
  paying: { keepsPlacesAs: 'reservation', owes: true, isRevenue: false },
  reserved: { keepsPlacesAs: 'reservation', owes: true, isRevenue: false },
  sold: { keepsPlacesAs: 'sale', owes: false, isRevenue: true },
  released: { keepsPlacesAs: 'none', owes: false, isRevenue: false },
  void: { keepsPlacesAs: 'none', owes: false, isRevenue: true },
  /** A state of a later release. This release shows such an order, and never changes it. */
  other: { keepsPlacesAs: 'reservation', owes: false, isRevenue: true },
} as const satisfies Record<string, OrderStateTraits>

export type OrderStateName = keyof typeof orderStates
export const orderState = z.enum(Object.keys(orderStates) as OrderStateName[])

export const stateOf = ({ status }: { status: OrderStateName }): OrderStateTraits => orderStates[status]

/** Whether the tickets of an order are good at the door, and so may be printed. */
export const hasValidTickets = (order: { status: OrderStateName }): boolean =>
  stateOf(order).keepsPlacesAs === 'sale'

/**
 * Whether reports count an order. One in an unknown state counts once money was taken for it, so that the takings stay
 * whole.
 */
export const countsAsRevenue = (order: {
  status: OrderStateName
  payments: readonly { status: string }[]
}): boolean =>
  stateOf(order).isRevenue &&
  (order.status !== 'other' || order.payments.some(({ status }) => status === 'captured'))
