import { emptyClaims, growTo } from './packed-claims'
import type { AreaState, EventInventory, ReplicaState } from './state'

/* The replica keeps an inventory or area for as long as any key refers to it. */

export function inventoryOf(state: ReplicaState, eventId: string): EventInventory {
  let inventory = state.inventories.get(eventId)
  if (!inventory) {
    inventory = { event: undefined, areas: new Map(), ticketTypes: new Map() }
    state.inventories.set(eventId, inventory)
  }
  return inventory
}

export function areaOf(state: ReplicaState, eventId: string, areaId: string): AreaState {
  const { areas, unloaded } = inventoryOf(state, eventId)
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

/** Allocates space in the areas of an unloaded inventory for the claims that are about to be applied. */
export function beginLoading(inventory: EventInventory): void {
  inventory.unloaded = false
  for (const [areaId, { area, section }] of inventory.areas) {
    const claims = emptyClaims()
    growTo(claims, area?.value.capacity ?? 0)
    inventory.areas.set(areaId, { area, section, claims })
  }
}

/** Claims can outlive their area, because a move to another plan removes the area before it moves the customers. */
export function forgetAreaWhenEmpty(state: ReplicaState, eventId: string, areaId: string): void {
  const [inventory, kept] = [inventoryOf(state, eventId), areaOf(state, eventId, areaId)]
  if (kept.area || (!inventory.unloaded && Object.values(kept.claims.counts).some(count => count > 0))) return
  inventory.areas.delete(areaId)
  forgetWhenEmpty(state, eventId)
}

export function forgetWhenEmpty(state: ReplicaState, eventId: string): void {
  const inventory = state.inventories.get(eventId)
  if (
    inventory &&
    !inventory.unloaded &&
    !inventory.event &&
    inventory.areas.size === 0 &&
    inventory.ticketTypes.size === 0
  )
    state.inventories.delete(eventId)
}
