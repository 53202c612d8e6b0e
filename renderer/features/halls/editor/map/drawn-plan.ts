import { emptyPlan, type FoundSeat, type HallPlan, type PlanSection, seatsIn } from '#shared/halls/plan'
import { sectionFrom } from '#shared/halls/sections'
import { type Section, stagesAmong } from '#shared/halls/venue'
import { type GridIndex, gridIndexOf } from '../../../../seat-map/grid-index'
import { planOf, rowOf, type SeatPlan } from '../../../../seat-plan/plan'

/** A hall's plan in the form that the seat map draws. The map identifies seats by index, whereas the hall uses ids. */
export interface DrawnPlan {
  hall: HallPlan
  plan: SeatPlan
  grid: GridIndex
  seatAt(index: number | undefined): FoundSeat | undefined
  seatWith(seatId: string): FoundSeat | undefined
  /** Returns an array with a 1 at the index of each of `seats`. */
  flagsOf(seats: readonly FoundSeat[]): Uint8Array
  indexOf(seatId: string): number | undefined
}

interface DrawnSection {
  areaId: string
  section: Section
  /** Indexed by slot. */
  seats: FoundSeat[]
  slots: Map<string, number>
}

/** An edit preserves the identity of untouched sections, so only changed sections are converted again. */
const converted = new WeakMap<PlanSection, DrawnSection>()

function drawnSectionOf(of: PlanSection): DrawnSection {
  const known = converted.get(of)
  if (known) return known
  const seats = [...seatsIn({ sections: [of] })]
  const slots = new Map(seats.map(({ seat }, slot) => [seat.seatId, slot]))
  const section = {
    ...sectionFrom(emptyPlan, of, '', seatId => slots.get(seatId) ?? 0),
    sectionId: of.areaId,
  }
  const drawn = { areaId: of.areaId, section, seats, slots }
  converted.set(of, drawn)
  return drawn
}

export function drawnPlanOf(hall: HallPlan): DrawnPlan {
  const sections = hall.sections.map(drawnSectionOf)
  const plan = planOf(sections, stagesAmong(hall.fixtures), hall)
  const areaWith = (seatId: string) => sections.findIndex(({ slots }) => slots.has(seatId))
  const indexIn = (area: number, seatId: string) =>
    plan.areas[area]?.indexOfSlot[sections[area]?.slots.get(seatId) ?? -1]
  const indexOf = (seatId: string) => indexIn(areaWith(seatId), seatId)
  const seatAt = (index = plan.count) =>
    index < plan.count ? sections[rowOf(plan, index).area]?.seats[plan.slot[index] ?? 0] : undefined
  function flagsOf(seats: readonly FoundSeat[]) {
    const areas = new Map(hall.sections.map((section, area) => [section, area]))
    const flags = new Uint8Array(plan.count)
    for (const { section, seat } of seats) flags[indexIn(areas.get(section) ?? -1, seat.seatId) ?? -1] = 1
    return flags
  }
  return {
    hall,
    plan,
    grid: gridIndexOf(plan),
    seatAt,
    seatWith: seatId => seatAt(indexOf(seatId)),
    indexOf,
    flagsOf,
  }
}
