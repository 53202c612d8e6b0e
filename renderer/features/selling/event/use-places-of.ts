import { useShallow } from 'zustand/shallow'
import type { TicketType } from '#shared/events/event'
import { placesOf } from '../../../sale/rules/offers'
import { areasNow, useInventory } from '../../../stores/inventory'

/** The capacity and remaining places of a general admission ticket type; undefined for numbered seats. */
export function usePlacesOf(type: TicketType): ReturnType<typeof placesOf> {
  return useInventory(useShallow(() => placesOf(type, areasNow())))
}
