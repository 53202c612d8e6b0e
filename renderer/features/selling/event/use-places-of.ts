import { useShallow } from 'zustand/shallow'
import type { TicketType } from '#shared/events/event'
import { placesOf } from '../../../sale/rules/offers'
import { areasNow, useInventory } from '../../../stores/inventory'

/** How many places a ticket type of general admission has and how many are left, as a hook; undefined for seats. */
export function usePlacesOf(type: TicketType): ReturnType<typeof placesOf> {
  return useInventory(useShallow(() => placesOf(type, areasNow())))
}
