import { useEvents } from '../stores/events'
import { useInventory } from '../stores/inventory'
import { timeZoneNow } from '../stores/terminal'
import { venueNow } from '../ui/dates'
import type { PlacesOptions } from './basket/messages'
import type { PaymentsOptions } from './payment/payments'
import { availabilityIn } from './rules/area-counts'
import { areFewLeft } from './rules/availability'
import { nearestSeats } from './rules/nearest-seats'
import { offersOf } from './rules/offers'
import { type PickedTickets, pickedCount } from './rules/picks'
import { requestOf } from './rules/requests'

function currentInventory() {
  const state = useInventory.getState()
  return state.status === 'shown' ? state.inventory : undefined
}

/** The till's queries about the displayed event's inventory. */
export const shownInventory: Pick<
  PlacesOptions & PaymentsOptions,
  'nearest' | 'areFewLeft' | 'elsewhere' | 'ticketTypes' | 'timeZone'
> = {
  timeZone: timeZoneNow,
  ticketTypes: () => currentInventory()?.ticketTypes ?? [],
  nearest(gone) {
    const inventory = currentInventory()
    return inventory ? nearestSeats(inventory, gone) : []
  },
  areFewLeft: picks => picks.some(pick => areFewLeft(placesFor(pick), pickedCount(picks))),
  async elsewhere(wanted, ownPlaces) {
    const inventory = currentInventory()
    const request = requestOf(wanted)
    if (!inventory || request?.eventId !== inventory.event.eventId) return []
    const { elsewhere } = await import('./rules/elsewhere')
    return elsewhere(
      { inventory, offers: offersOf(inventory, venueNow(), timeZoneNow()) },
      request,
      ownPlaces,
    )
  },
}

/** The availability in a pick's area. If the pick's event is not on screen, the availability of the whole event is used. */
function placesFor({ eventId, ticketType }: PickedTickets): { capacity: number; left: number } {
  const state = useInventory.getState()
  const inventory = state.status === 'shown' && state.eventId === eventId ? state.inventory : undefined
  const type = inventory?.ticketTypes.find(candidate => candidate.type === ticketType)
  const places = inventory && type && availabilityIn(inventory, [type])
  return places ?? useEvents.getState().byId.get(eventId) ?? { capacity: 0, left: 0 }
}
