import type { Inventory, InventoryArea, InventoryChange } from '#shared/events/contract'
import { slotState, withSlots } from '#shared/selling/occupancy'

/** Merges several changes into one, in order. */
export function changesTogether(changes: readonly InventoryChange[]): InventoryChange {
  const [first, ...more] = changes
  if (first && more.length === 0) return first
  const all: InventoryChange = {}
  for (const { event, ticketTypes, slots } of changes) {
    if (event) all.event = event
    if (ticketTypes) all.ticketTypes = [...(all.ticketTypes ?? []), ...ticketTypes]
    for (const [areaId, own] of Object.entries(slots ?? {})) {
      all.slots ??= {}
      const known = all.slots[areaId]
      if (known) known.push(...own)
      else all.slots[areaId] = [...own]
    }
  }
  return all
}

/** Applies a change to `inventory`. Unchanged areas keep their object identity. */
export function withInventoryChange<H extends Inventory>(inventory: H, change: InventoryChange): H {
  const { slots } = change
  const areas = slots
    ? inventory.areas.map(area => {
        const own = slots[area.area.areaId]
        return own ? withAreaSlots(area, own) : area
      })
    : inventory.areas
  return {
    ...inventory,
    event: change.event ?? inventory.event,
    areas,
    ticketTypes: change.ticketTypes
      ? withTypes(inventory.ticketTypes, change.ticketTypes)
      : inventory.ticketTypes,
  }
}

function withTypes(
  types: Inventory['ticketTypes'],
  changed: Inventory['ticketTypes'],
): Inventory['ticketTypes'] {
  const edited = new Map(changed.map(type => [type.type, type]))
  const known = new Set(types.map(type => type.type))
  return [
    ...types.map(type => edited.get(type.type) ?? type),
    ...changed.filter(type => !known.has(type.type)),
  ].sort((a, b) => a.rank - b.rank)
}

type SlotChanges = NonNullable<InventoryChange['slots']>[string]

function withAreaSlots(area: InventoryArea, changes: SlotChanges): InventoryArea {
  if (changes.length === 0) return area
  const isHeld = changes.some(([slot, state]) => state === slotState.held || slot in area.holders)
  const holders = isHeld ? { ...area.holders } : area.holders
  const isBlocked = changes.some(([slot, , by]) => typeof by === 'object' || area.blocks?.[slot])
  const blocks = isBlocked ? { ...area.blocks } : area.blocks
  for (const [slot, state, by] of changes) {
    if (state === slotState.held && typeof by === 'string') holders[slot] = by
    else if (slot in holders) delete holders[slot]
    if (blocks && state === slotState.blocked && typeof by === 'object') blocks[slot] = by
    else if (blocks?.[slot]) delete blocks[slot]
  }
  return {
    ...area,
    ...(blocks && { blocks }),
    states: withSlots(
      area.states,
      changes.map(([slot, state]) => [slot, state] as const),
    ),
    holders,
  }
}
