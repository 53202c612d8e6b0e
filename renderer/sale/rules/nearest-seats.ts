import { canBeTaken } from '#shared/selling/occupancy'
import { areaOf, labelOf, rowOf, seatAt } from '../../seat-plan/plan'
import type { PlannedInventory } from '../../stores/inventory'
import type { PlaceId } from './places'

type SeatedEvent = Pick<PlannedInventory, 'event' | 'areas' | 'plan'>

/** An available seat to offer instead of a taken seat. */
export interface NearSeat extends PlaceId {
  /** `F 10`. */
  label: string
}

/** The weight of distance across rows, relative to distance along a row. People prefer to sit side by side. */
const rowWeight = 1.5

/**
 * The `count` available seats nearest to a taken seat in its price zone, nearest first. Wheelchair and companion places
 * are offered only to replace places of those kinds.
 */
export function nearestSeats(inventory: SeatedEvent, gone: PlaceId, count = 3): NearSeat[] {
  const { event, plan } = inventory
  const from = gone.eventId === event.eventId ? seatAt(plan, gone) : undefined
  if (from === undefined) return []
  const isFree = freeSeatsOf(inventory)
  const near: { index: number; far: number }[] = []
  for (let index = 0; index < plan.count; index++) {
    if (plan.zone[index] !== plan.zone[from] || plan.kind[index] !== plan.kind[from] || !isFree(index))
      continue
    const across = (plan.x[index] ?? 0) - (plan.x[from] ?? 0)
    const down = (plan.y[index] ?? 0) - (plan.y[from] ?? 0)
    near.push({ index, far: Math.hypot(across, rowWeight * down) })
  }
  return near
    .sort((one, other) => one.far - other.far)
    .slice(0, count)
    .map(({ index }) => ({
      eventId: event.eventId,
      areaId: areaOf(plan, index).areaId,
      slot: plan.slot[index] ?? 0,
      label: `${rowOf(plan, index).label} ${labelOf(plan, index)}`,
    }))
}

function freeSeatsOf({ plan, areas }: SeatedEvent): (index: number) => boolean {
  const statesOf = new Map(areas.map(({ area, states }) => [area.areaId, states]))
  const states = plan.areas.map(({ areaId }) => statesOf.get(areaId))
  return index => canBeTaken(states[rowOf(plan, index).area]?.[plan.slot[index] ?? -1])
}
