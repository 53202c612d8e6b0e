import { z } from 'zod'

interface OrderStateTraits {
  /** The state of the order's claims, or `none` if its places have been released. */
  keepsPlacesAs: 'reservation' | 'sale' | 'none'
  /** The customer has yet to pay the order's total. */
  owes: boolean
  /** Reports include the order's payments and refunds. */
  isRevenue: boolean
}

/** What each order state means. The audit has its own table, so that it can catch mistakes in this one. */
export const orderStates = {
  paying: { keepsPlacesAs: 'reservation', owes: true, isRevenue: false },
  reserved: { keepsPlacesAs: 'reservation', owes: true, isRevenue: false },
  sold: { keepsPlacesAs: 'sale', owes: false, isRevenue: true },
  released: { keepsPlacesAs: 'none', owes: false, isRevenue: false },
  void: { keepsPlacesAs: 'none', owes: false, isRevenue: true },
  /** A state from a later release. This release displays such orders but never changes them. */
  other: { keepsPlacesAs: 'reservation', owes: false, isRevenue: true },
} as const satisfies Record<string, OrderStateTraits>

export type OrderStateName = keyof typeof orderStates
export const orderState = z.enum(Object.keys(orderStates) as OrderStateName[])

export const stateOf = ({ status }: { status: OrderStateName }): OrderStateTraits => orderStates[status]

/** Whether an order's tickets are valid for admission, and can therefore be printed. */
export const hasValidTickets = (order: { status: OrderStateName }): boolean =>
  stateOf(order).keepsPlacesAs === 'sale'

/** Reports include an order in an unknown state once money has been taken for it, so that the takings are complete. */
export const countsAsRevenue = (order: {
  status: OrderStateName
  payments: readonly { status: string }[]
}): boolean =>
  stateOf(order).isRevenue &&
  (order.status !== 'other' || order.payments.some(({ status }) => status === 'captured'))
