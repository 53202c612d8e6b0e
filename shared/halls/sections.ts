import { emptyPlan, type HallPlan, type PlanSeat, type PlanSection } from './plan'
import { areaIdOf, type Seat, type Section, type Stage, seatIdOf, stagesAmong } from './venue'

/** Gives each seat of a section its slot. */
export type SlotOf = (seatId: string) => number

/** Converts a plan section to the form that tills use for selling. The result has no `sectionId` yet. */
export function sectionFrom(plan: HallPlan, of: PlanSection, venueId: string, slotOf: SlotOf) {
  const { areaId, name, level } = of
  const ids = new Set(of.rows.flatMap(row => row.seats.map(seat => seat.seatId)))
  const seatFrom = (seat: PlanSeat): Seat => {
    const { seatId, label, x, y, zone = '', kind, companionOf = '', door = of.door, grade, heldFor } = seat
    const replaced = kind === 'wheelchair' ? (seat.insteadOf ?? []).filter(other => ids.has(other)) : []
    return {
      slot: slotOf(seatId),
      seatId,
      label,
      x,
      y,
      zone,
      kind,
      ...(kind === 'companion' && ids.has(companionOf) && { companionOf: slotOf(companionOf) }),
      ...(replaced.length > 0 && { insteadOf: replaced.map(slotOf) }),
      ...(kind === 'restricted-view' && seat.viewNote && { viewNote: seat.viewNote }),
      ...(door && { door }),
      ...(grade && { grade }),
      ...(heldFor && { heldFor }),
    }
  }
  const rows = of.rows
    .filter(row => row.seats.length > 0)
    .map(({ label, isTable, seats }) => ({ label, ...(isTable && { isTable }), seats: seats.map(seatFrom) }))
  const stageId = nearest(stagesAmong(plan.fixtures), rows[0]?.seats[0])?.stageId
  return { venueId, areaId, version: 1, name, ...(level && { level }), ...(stageId && { stageId }), rows }
}

function nearest(stages: readonly Stage[], seat: Seat | undefined): Stage | undefined {
  const { x = 0, y = 0 } = seat ?? {}
  const distance = ({ points }: Stage) => Math.min(...points.map(([px, py]) => Math.hypot(px - x, py - y)))
  return stages.toSorted((a, b) => distance(a) - distance(b))[0]
}

/** A seat keeps the slot it had in any `earlier` section of the area, and a new seat gets a slot that has never been used. */
export function slotsAfter(earlier: readonly Section[]): SlotOf {
  const slots = new Map<string, number>()
  let next = 0
  for (const section of earlier)
    for (const row of section.rows)
      for (const seat of row.seats) {
        slots.set(seatIdOf(section, seat), seat.slot)
        next = Math.max(next, seat.slot + 1)
      }
  return seatId => {
    const slot = slots.get(seatId) ?? next++
    slots.set(seatId, slot)
    return slot
  }
}

/** Builds a plan from sections stored before halls had plans. The seats keep their slots when the plan is published. */
export function planFromSections(sections: readonly Section[], stages: readonly Stage[]): HallPlan {
  const zones = new Set(sections.flatMap(({ rows }) => rows.flatMap(row => row.seats.map(seat => seat.zone))))
  return {
    ...emptyPlan,
    zones: [...zones].sort().map(zoneId => ({ zoneId, name: zoneId.slice(0, 60) })),
    fixtures: stages
      .filter(({ stageId }) => sections.some(section => section.stageId === stageId))
      .map(({ stageId, label, points }) => ({ fixtureId: stageId, kind: 'stage', label, points })),
    sections: sections.map(section => {
      const ids = new Map(
        section.rows.flatMap(row => row.seats.map(one => [one.slot, seatIdOf(section, one)])),
      )
      const seatFrom = ({ slot, label, x, y, zone, kind, companionOf = -1 }: Seat): PlanSeat => ({
        seatId: ids.get(slot) ?? '',
        label,
        x,
        y,
        zone,
        kind: kind === 'other' ? 'seat' : kind,
        ...(ids.has(companionOf) && { companionOf: ids.get(companionOf) }),
      })
      const rows = section.rows.map(({ label, seats }) => ({ label, seats: seats.map(seatFrom) }))
      return { areaId: areaIdOf(section), name: section.name, rows }
    }),
  }
}
