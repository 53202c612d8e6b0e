import type { House } from '#shared/events/contract'
import { placeCount, withdrawnOf } from '#shared/events/event'
import { countSlots, type SlotState, slotState } from '#shared/selling/occupancy'

/** An event's slot counts by state. */
export interface Totals {
  capacity: number
  left: number
  sold: number
  reserved: number
  held: number
  blocked: number
}

/** Whether a place is sold, reserved or held. Blocks do not count. */
export const hasBuyers = ({ sold, reserved, held }: Totals): boolean => sold + reserved + held > 0

/** Counts the slots of all areas. */
export function totalsOf({ areas }: House): Totals {
  const of = (state: SlotState) => areas.reduce((sum, { states }) => sum + countSlots(states, state), 0)
  return {
    capacity: areas.reduce((sum, { area }) => sum + placeCount(area), 0),
    left: of(slotState.free),
    sold: of(slotState.sold),
    reserved: of(slotState.reserved),
    held: of(slotState.held),
    blocked: areas.reduce((sum, { area }) => sum - withdrawnOf(area), of(slotState.blocked)),
  }
}
