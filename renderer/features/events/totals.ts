import type { Inventory } from '#shared/events/contract'
import { placeCount, type TicketType, withdrawnOf } from '#shared/events/event'
import { isSoldBy } from '#shared/events/sold-by'
import { countSlots, type SlotState, slotState } from '#shared/selling/occupancy'
import type { PlannedInventory } from '../../stores/inventory'

/** An event's slot counts by state. */
export interface Totals {
  capacity: number
  free: number
  sold: number
  reserved: number
  held: number
  blocked: number
}

/** Whether any place is sold, reserved or held. Blocks do not count. */
export const hasBuyers = ({ sold, reserved, held }: Totals): boolean => sold + reserved + held > 0

/** Counts the slots of all areas. */
export function totalsOf({ areas }: Inventory): Totals {
  const of = (state: SlotState) => areas.reduce((sum, { states }) => sum + countSlots(states, state), 0)
  return {
    capacity: areas.reduce((sum, { area }) => sum + placeCount(area), 0),
    free: of(slotState.free),
    sold: of(slotState.sold),
    reserved: of(slotState.reserved),
    held: of(slotState.held),
    blocked: areas.reduce((sum, { area }) => sum - withdrawnOf(area), of(slotState.blocked)),
  }
}

/** The number of available places that none of `tickets` covers. They are excluded from the remaining count. */
export function unpricedIn(
  { areas, plan }: Pick<PlannedInventory, 'areas' | 'plan'>,
  tickets: readonly Pick<TicketType, 'sells'>[],
): number {
  let count = 0
  for (const { area, states } of areas) {
    const isSold = (zone?: string) => tickets.some(ticket => isSoldBy(ticket, { area, zone }))
    if (isSold()) continue
    const soldZones = plan.zones.map(isSold)
    const seats = plan.areas.find(({ areaId }) => areaId === area.areaId)?.indexOfSlot
    for (let slot = 0; slot < states.length; slot++)
      if (states[slot] === slotState.free && !soldZones[plan.zone[seats?.[slot] ?? -1] ?? -1]) count++
  }
  return count
}
