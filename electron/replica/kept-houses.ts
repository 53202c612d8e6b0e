import { emptyClaims } from './packed-claims'
import type { AreaState, HouseState, ReplicaState } from './state'

/* The replica keeps a house or an area from the first key that names it until the last one is gone. */

export function houseOf(state: ReplicaState, eventId: string): HouseState {
  let house = state.houses.get(eventId)
  if (!house) {
    house = { event: undefined, areas: new Map(), ticketTypes: new Map() }
    state.houses.set(eventId, house)
  }
  return house
}

export function areaOf(state: ReplicaState, eventId: string, areaId: string): AreaState {
  const { areas } = houseOf(state, eventId)
  let kept = areas.get(areaId)
  if (!kept) {
    kept = { area: undefined, claims: emptyClaims() }
    areas.set(areaId, kept)
  }
  return kept
}

/** Claims can outlast their area: a move to another plan removes the area first, and then moves its guests. */
export function forgetAreaWhenEmpty(state: ReplicaState, eventId: string, areaId: string): void {
  const { area, claims } = areaOf(state, eventId, areaId)
  if (area || Object.values(claims.counts).some(count => count > 0)) return
  houseOf(state, eventId).areas.delete(areaId)
  forgetWhenEmpty(state, eventId)
}

export function forgetWhenEmpty(state: ReplicaState, eventId: string): void {
  const house = state.houses.get(eventId)
  if (house && !house.event && house.areas.size === 0 && house.ticketTypes.size === 0)
    state.houses.delete(eventId)
}
