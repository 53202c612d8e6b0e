import type { EventSummary, Inventory, InventoryChange } from '#shared/events/contract'
import { type Event, isListed } from '#shared/events/event'
import { lowestFullMinor } from '#shared/events/outsider-prices'
import { placeCount, withdrawnOf } from '#shared/events/place-count'
import type { Venue } from '#shared/halls/venue'
import { availabilityIn } from './availability'
import { holderOf } from './packed-claims'
import { planOf, stagesOf } from './seating'
import { rivalSlots, shownState, shownText } from './shown-slots'
import type { EventInventory, ReplicaState, Touched } from './state'
import { settingOf } from './venue-settings'

/** The event, or undefined if it should not be listed at `nowMs` (draft, archived, long past or unreadable). */
export function listedEvent(inventory: EventInventory | undefined, nowMs: number): Event | undefined {
  const event = inventory?.event?.value
  if (!event || inventory.unloaded || event.status === 'draft' || event.status === 'archived')
    return undefined
  return isListed(event, nowMs) ? event : undefined
}

/** The row of an event that is listed at `nowMs`. */
export function summarise(inventory: EventInventory | undefined, nowMs: number): EventSummary | undefined {
  return listedEvent(inventory, nowMs) && eventRow(inventory)
}

/** The row of any loaded event, whether or not it is listed. Undefined if the event is unreadable. */
export function eventRow(inventory: EventInventory | undefined): EventSummary | undefined {
  const event = inventory?.event?.value
  if (!inventory || !event) return undefined
  // This runs for every sale, so the fields are listed explicitly. Spreads would take a hundred times as long.
  const { eventId, name, presenter, type, location, start, end, salesUntil, status, currency } = event
  const { capacity, sold, reserved, held, blocked } = occupancy(inventory)
  const fromMinor = lowestFullMinor(sortedTypes(inventory)) || undefined
  const { left, access } = availabilityIn(inventory)
  return {
    eventId,
    name,
    presenter,
    type,
    location,
    start,
    end,
    salesFrom: event.salesFrom,
    salesUntil,
    productionId: event.productionId,
    postponedFrom: event.postponement?.from,
    status,
    currency,
    fromMinor,
    capacity,
    left,
    access,
    sold,
    reserved: reserved || undefined,
    held,
    blocked,
  }
}

/** The number of places in an event. The event need not be loaded. */
export const capacityOf = (inventory: EventInventory | undefined): number =>
  [...(inventory?.areas.values() ?? [])].reduce(
    (sum, { area }) => sum + (area ? placeCount(area.value) : 0),
    0,
  )

function occupancy(inventory: EventInventory) {
  const total = { capacity: 0, sold: 0, reserved: 0, held: 0, blocked: 0 }
  for (const { area, claims } of inventory.areas.values()) {
    total.capacity += area ? placeCount(area.value) : 0
    total.sold += claims.counts.sold
    total.reserved += claims.counts.reserved
    total.held += claims.counts.held
    total.blocked += claims.counts.blocked - (area ? withdrawnOf(area.value) : 0)
  }
  return total
}

/** One event's inventory with all its seats, or undefined if there is no such event. */
export function inventoryView(state: ReplicaState, eventId: string): Inventory | undefined {
  const inventory = state.inventories.get(eventId)
  const event = inventory?.event?.value
  if (!inventory || !event) return undefined
  const areas: Inventory['areas'] = []
  const stageIds = new Set<string>()
  for (const kept of inventory.areas.values()) {
    const { area, claims, section } = kept
    if (!area) continue
    if (section?.stageId) stageIds.add(section.stageId)
    const { capacity } = area.value
    const within = ([slot]: readonly [number, unknown]) => slot < capacity
    areas.push({
      area: area.value,
      sectionJson: section && JSON.stringify(section),
      states: shownText(kept, capacity),
      holders: Object.fromEntries([...claims.holders].filter(within)),
      ...(claims.blocks.size > 0 && { blocks: Object.fromEntries([...claims.blocks].filter(within)) }),
    })
  }
  const plan = planOf(state, event)
  const stages = stagesOf(state, event).filter(stage => plan || stageIds.has(stage.stageId))
  const drawn = plan && { zones: plan.zones, standing: plan.standing, fixtures: plan.fixtures }
  const holdRules = settingOf(state, 'holds')?.rules
  const priceTypes = settingOf(state, 'priceTypes')?.types
  return {
    event,
    stages,
    ...drawn,
    areas,
    ticketTypes: sortedTypes(inventory),
    ...(holdRules && { holdRules }),
    ...(priceTypes && { priceTypes }),
  }
}

/** The change to send to the screens that show this inventory, or undefined if `touched` does not affect it. */
export function inventoryChange(
  state: ReplicaState,
  eventId: string,
  touched: Touched,
): InventoryChange | undefined {
  const inventory = state.inventories.get(eventId)
  const slots = touched.slots.get(eventId)
  const edited = touched.edited.has(eventId)
  if (!inventory || (!slots && !edited)) return undefined
  const change: InventoryChange = {}
  if (edited) {
    change.event = inventory.event?.value
    change.ticketTypes = sortedTypes(inventory)
  }
  if (slots) {
    change.slots = {}
    for (const [areaId, numbers] of slots) {
      const kept = inventory.areas.get(areaId)
      if (!kept) continue
      const withRivals = new Set([...numbers].flatMap(slot => [slot, ...rivalSlots(kept, slot)]))
      change.slots[areaId] = [...withRivals].map(slot => {
        const by = holderOf(kept.claims, slot)
        return by === undefined ? [slot, shownState(kept, slot)] : [slot, shownState(kept, slot), by]
      })
    }
  }
  return change
}

/** The venue that this cluster sells for: the one named in the settings, or else the first one. */
export function venueOf(state: ReplicaState): Venue | undefined {
  const chosen = settingOf(state, 'venue')
  const named = chosen && state.venues.get(chosen.venueId)
  return (named ?? [...state.venues.values()][0])?.value
}

function sortedTypes(inventory: EventInventory) {
  return [...inventory.ticketTypes.values()]
    .map(type => type.value)
    .sort((a, b) => a.rank - b.rank || (a.type < b.type ? -1 : 1))
}
