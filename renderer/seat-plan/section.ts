import type { Seat, Section } from '#shared/halls/venue'
import { labelOf, marksOf, type PlanArea, type SeatPlan, seatKinds } from './plan'

/** Coordinates are rounded to a thousandth of a seat: the precision of a 32-bit float at the edge of a plan. */
const perSeat = 1_000

const unpacked = new WeakMap<PlanArea, WeakRef<Section>>()

/**
 * Unpacks an area of `plan` into a section with seat objects, for rules that examine each seat. The result is cached
 * weakly, so the same object is returned while it is in use and is rebuilt after garbage collection.
 */
export function sectionOf(plan: SeatPlan, area: PlanArea): Section {
  const known = unpacked.get(area)?.deref()
  if (known) return known
  const number = plan.areas.indexOf(area)
  const rows = plan.rows.flatMap(({ label, area: own, first, count, isTable }) =>
    own === number
      ? [
          {
            label,
            ...(isTable && { isTable }),
            seats: Array.from({ length: count }, (_, n) => seatOf(plan, first + n)),
          },
        ]
      : [],
  )
  const section = { ...area.about, rows } as Section
  unpacked.set(area, new WeakRef(section))
  return section
}

function seatOf(plan: SeatPlan, index: number): Seat {
  const companionOf = plan.companions.get(index)
  return {
    slot: plan.slot[index] ?? 0,
    label: labelOf(plan, index),
    x: Math.round((plan.x[index] ?? 0) * perSeat) / perSeat,
    y: Math.round((plan.y[index] ?? 0) * perSeat) / perSeat,
    zone: plan.zones[plan.zone[index] ?? 0] ?? '',
    kind: seatKinds[plan.kind[index] ?? 0] ?? 'seat',
    ...(companionOf !== undefined && { companionOf }),
    ...marksOf(plan, index),
    ...plan.badges.get(index),
  }
}
