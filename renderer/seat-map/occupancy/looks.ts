import type { Inventory, InventoryArea } from '#shared/events/contract'
import type { Place } from '#shared/orders/order'
import { slotState } from '#shared/selling/occupancy'

/** How a seat is drawn. The values are small integers, so that a whole plan fits in one byte array. */
export const look = {
  free: 0,
  /** In the basket on this screen. */
  ours: 1,
  /** Requested, with no response yet. */
  asked: 2,
  /** Held by another till, or by another window of this one. */
  other: 3,
  blocked: 4,
  /** Sold, or in an unknown state. */
  gone: 5,
  /** Part of a sale whose response was lost. */
  unknown: 6,
  /** Unclaimed, but either no ticket is on sale for its zone, or another place that shares its position is taken. */
  notOnSale: 7,
  /** Reserved, but the reservation has expired: another customer can have the seat. */
  overdue: 8,
  /** The customer's current seat, which is being exchanged for another. */
  returning: 9,
  /** In an order that has not been paid yet. */
  reserved: 10,
} as const
export type SeatAppearance = (typeof look)[keyof typeof look]

const inOrder: readonly (number | undefined)[] = [look.gone, look.reserved, look.overdue]

/** Whether a seat with this look belongs to an order. */
export const isInOrder = (seatLook: number | undefined): boolean => inOrder.includes(seatLook)

/** Whether an order, another basket or the venue has a seat with this look. */
export const isSomeoneElses = (seatLook: number | undefined): boolean =>
  isInOrder(seatLook) || seatLook === look.other || seatLook === look.blocked

/** The states and holders of one area's slots. */
export type AreaView = Pick<InventoryArea, 'area' | 'states' | 'holders' | 'blocks'>

/** The inputs that determine how seats look, in addition to the seats' own states. All the places belong to the same event. */
export interface OccupancyView {
  areas: readonly AreaView[]
  /** In the basket on this screen. */
  ours: readonly AreaPlace[]
  /** Being held or dropped right now. */
  asked: readonly AreaPlace[]
  /** Waiting for the outcome of a sale. */
  unknown: readonly AreaPlace[]
  /** Places whose reservation has expired. */
  overdue?: readonly AreaPlace[]
  /** The seats that the customer is exchanging. */
  returning?: readonly AreaPlace[]
  holdRules?: Inventory['holdRules']
  /** The zones with a ticket on sale. */
  zonesOnSale: ReadonlySet<string>
}

export type AreaPlace = Pick<Place, 'areaId' | 'slot'>

/** Indexed by the character code of a slot's state. Unknown states are not for sale. */
const lookOfCode = new Uint8Array(128).fill(look.gone)
lookOfCode[slotState.free.charCodeAt(0)] = look.free
lookOfCode[slotState.spare.charCodeAt(0)] = look.free
lookOfCode[slotState.ended.charCodeAt(0)] = look.notOnSale
lookOfCode[slotState.held.charCodeAt(0)] = look.other
lookOfCode[slotState.reserved.charCodeAt(0)] = look.reserved
lookOfCode[slotState.blocked.charCodeAt(0)] = look.blocked

/** A seat's look, given the character code of its slot's state. */
export function lookOfState(code: number): number {
  return lookOfCode[code] ?? look.gone
}
