import type { Inventory, InventoryArea } from '#shared/events/contract'
import type { Place } from '#shared/orders/order'
import { slotState } from '#shared/selling/occupancy'

/** How a seat is drawn. Small numbers, so that a venue of them is one byte array. */
export const look = {
  free: 0,
  /** In the basket on this screen. */
  ours: 1,
  /** Asked for, not answered yet. */
  asked: 2,
  /** Held by another till, or by another window of this one. */
  other: 3,
  blocked: 4,
  /** Sold or reserved. */
  gone: 5,
  /** Part of a sale whose answer was lost. */
  unknown: 6,
  /** Nobody has it, but no ticket for its zone is on sale, or its rival is taken. */
  notOnSale: 7,
  /** Reserved, but the reservation has expired: another customer can have the seat. */
  overdue: 8,
  /** The customer has it now, and exchanges it for another. */
  returning: 9,
} as const
export type SeatAppearance = (typeof look)[keyof typeof look]

/** Who has the slots of one area. */
export type AreaView = Pick<InventoryArea, 'area' | 'states' | 'holders' | 'blocks'>

/** What decides the looks of a venue besides the places' own states. All places are of this event. */
export interface OccupancyView {
  areas: readonly AreaView[]
  /** In the basket of this screen. */
  ours: readonly AreaPlace[]
  /** Being held or dropped right now. */
  asked: readonly AreaPlace[]
  /** Waiting for the answer of a sale. */
  unknown: readonly AreaPlace[]
  /** Places whose reservation has expired. */
  overdue?: readonly AreaPlace[]
  /** The seats that the customer is exchanging. */
  returning?: readonly AreaPlace[]
  holdRules?: Inventory['holdRules']
  /** Zones a ticket can be bought for. */
  zonesOnSale: ReadonlySet<string>
}

export type AreaPlace = Pick<Place, 'areaId' | 'slot'>

/** Indexed by the character code of a slot's state. Unknown states are not for sale. */
const lookOfCode = new Uint8Array(128).fill(look.gone)
lookOfCode[slotState.free.charCodeAt(0)] = look.free
lookOfCode[slotState.spare.charCodeAt(0)] = look.free
lookOfCode[slotState.ended.charCodeAt(0)] = look.notOnSale
lookOfCode[slotState.held.charCodeAt(0)] = look.other
lookOfCode[slotState.blocked.charCodeAt(0)] = look.blocked

/** The look of a seat by the character code of its slot's state. */
export function lookOfState(code: number): number {
  return lookOfCode[code] ?? look.gone
}
