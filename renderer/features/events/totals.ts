import type { Inventory } from '#shared/events/contract'
import { placeCount, withdrawnOf } from '#shared/events/place-count'
import { type SlotState, slotState } from '#shared/selling/occupancy'
import { placesIn } from '../../sale/rules/area-counts'

/** An event's slot counts by state. */
export interface Totals {
  capacity: number
  sold: number
  reserved: number
  held: number
  blocked: number
}

/** Whether any place is sold, reserved or held. Blocks do not count. */
export const hasBuyers = ({ sold, reserved, held }: Totals): boolean => sold + reserved + held > 0

/** Counts the slots of all areas. */
export function totalsOf({ areas }: Inventory): Totals {
  const of = (state: SlotState) => placesIn(areas, state)
  return {
    capacity: areas.reduce((sum, { area }) => sum + placeCount(area), 0),
    sold: of(slotState.sold),
    reserved: of(slotState.reserved),
    held: of(slotState.held),
    blocked: areas.reduce((sum, { area }) => sum - withdrawnOf(area), of(slotState.blocked)),
  }
}
