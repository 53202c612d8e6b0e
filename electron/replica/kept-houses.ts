import { emptyClaims, growTo } from './packed-claims'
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
  const { areas, unloaded } = houseOf(state, eventId)
  let kept = areas.get(areaId)
  if (!kept) {
    kept = unloaded ? new UnloadedArea() : { area: undefined, claims: emptyClaims() }
    areas.set(areaId, kept)
  }
  return kept
}

class UnloadedArea implements AreaState {
  area: AreaState['area']
  get claims(): never {
    throw new Error(`The event ${this.area?.value.eventId} is shelved: open it before reading its claims`)
  }
}

/** Gives the areas of an unloaded house room for the claims that are about to be applied. */
export function beginLoading(house: HouseState): void {
  house.unloaded = false
  for (const [areaId, { area, section }] of house.areas) {
    const claims = emptyClaims()
    growTo(claims, area?.value.capacity ?? 0)
    house.areas.set(areaId, { area, section, claims })
  }
}

/** Claims can outlast their area: a move to another plan removes the area first, and then moves its guests. */
export function forgetAreaWhenEmpty(state: ReplicaState, eventId: string, areaId: string): void {
  const [house, kept] = [houseOf(state, eventId), areaOf(state, eventId, areaId)]
  if (kept.area || (!house.unloaded && Object.values(kept.claims.counts).some(count => count > 0))) return
  house.areas.delete(areaId)
  forgetWhenEmpty(state, eventId)
}

export function forgetWhenEmpty(state: ReplicaState, eventId: string): void {
  const house = state.houses.get(eventId)
  if (house && !house.unloaded && !house.event && house.areas.size === 0 && house.ticketTypes.size === 0)
    state.houses.delete(eventId)
}
