import { useShallow } from 'zustand/shallow'
import type { TicketType } from '#shared/events/event'
import { availabilityIn } from '../../../sale/rules/area-counts'
import { useInventory } from '../../../stores/inventory'

/** What is left of these ticket types at the displayed event. */
export function availabilityNow(types: readonly TicketType[]) {
  const state = useInventory.getState()
  return state.status === 'shown'
    ? availabilityIn(state.inventory, types)
    : { capacity: 0, left: 0, access: 0 }
}

export const useAvailability = (type: TicketType) => useInventory(useShallow(() => availabilityNow([type])))
