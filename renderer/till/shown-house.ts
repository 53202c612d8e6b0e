import { useEvents } from '../stores/events'
import { useHouse } from '../stores/house'
import { timeZoneNow } from '../stores/terminal'
import type { PlacesOptions } from './basket/messages'
import type { PaymentsOptions } from './payment/payments'
import { areFewLeft } from './rules/availability'
import { nearestSeats } from './rules/nearest-seats'
import { offersOf, placesOf } from './rules/offers'
import { type Picked, pickedCount } from './rules/picks'
import { wishOf } from './rules/wishes'

function houseNow() {
  const state = useHouse.getState()
  return state.status === 'shown' ? state.house : undefined
}

/** The till's queries about the house on the screen. */
export const shownHouse: Pick<
  PlacesOptions & PaymentsOptions,
  'nearest' | 'areFewLeft' | 'elsewhere' | 'ticketTypes' | 'timeZone'
> = {
  timeZone: timeZoneNow,
  ticketTypes: () => houseNow()?.ticketTypes ?? [],
  nearest(gone) {
    const house = houseNow()
    return house ? nearestSeats(house, gone) : []
  },
  areFewLeft: picks => picks.some(own => areFewLeft(placesFor(own), pickedCount(picks))),
  async elsewhere(wanted, own) {
    const house = houseNow()
    const wish = wishOf(wanted)
    if (!house || wish?.eventId !== house.event.eventId) return []
    const { elsewhere } = await import('./rules/elsewhere')
    return elsewhere({ house, offers: offersOf(house, Date.now(), timeZoneNow()) }, wish, own)
  },
}

/** The availability in a pick's area, or in its whole event if that event is not on the screen. */
function placesFor({ eventId, ticketType }: Picked): { capacity: number; left: number } {
  const state = useHouse.getState()
  const house = state.status === 'shown' && state.eventId === eventId ? state.house : undefined
  const type = house?.ticketTypes.find(own => own.type === ticketType)
  const places = type && placesOf(type, house?.areas ?? [])
  return places ?? useEvents.getState().byId.get(eventId) ?? { capacity: 0, left: 0 }
}
