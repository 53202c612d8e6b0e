import { folded } from '../base/folded'
import { newId } from '../base/ids'
import { slugOf } from '../events/event-details'
import { type HallPlan, type PlanSeat, type PlanSection, seatsIn } from './plan'

const randomPart = () => newId().slice(-8)

/** A new id for an area, a zone, a hall or a layout, which begins with its name so that keys stay readable. */
export const newIdFor = (name: string): string =>
  `${slugOf(name).slice(0, 20).replace(/-+$/, '') || 'x'}-${randomPart().slice(-6)}`

/** Returns a function that gives a new seat id at each call. The ids are short, because a plan has 60,000 of them. */
export function newSeatIds(): () => string {
  const batch = randomPart()
  let count = 0
  return () => `${batch}-${(count++).toString(36)}`
}

/**
 * Gives a plan that was typed or read from a file the ids of the plan that it replaces. Zones and areas are matched by
 * name, and seats by section, row and label. Ids that both plans have already stay as they are.
 */
export function withIdsOf(before: HallPlan, plan: HallPlan): HallPlan {
  const zoneIds = matched(before.zones, plan.zones, zone => [zone.zoneId, folded(zone.name)])
  const byArea = (area: { areaId: string; name: string }) => [area.areaId, folded(area.name)] as const
  const areaIds = matched(before.sections, plan.sections, byArea)
  const standingIds = matched(before.standing, plan.standing, byArea)
  const areaIdOf = ({ areaId }: PlanSection) => areaIds.get(areaId) ?? areaId
  const seatIds = matched([...seatsIn(before)], [...seatsIn(plan)], ({ section, row, seat }) => [
    seat.seatId,
    `${areaIdOf(section)}\n${row.label}\n${seat.label}`,
  ])
  const seatIdOf = (seatId: string) => seatIds.get(seatId) ?? seatId
  const renamed = ({ zone, companionOf, insteadOf, ...seat }: PlanSeat): PlanSeat => ({
    ...seat,
    seatId: seatIdOf(seat.seatId),
    ...(zone && { zone: zoneIds.get(zone) ?? zone }),
    ...(companionOf && { companionOf: seatIdOf(companionOf) }),
    ...(insteadOf && { insteadOf: insteadOf.map(seatIdOf) }),
  })
  return {
    ...plan,
    zones: plan.zones.map(zone => ({ ...zone, zoneId: zoneIds.get(zone.zoneId) ?? zone.zoneId })),
    standing: plan.standing.map(area => ({ ...area, areaId: standingIds.get(area.areaId) ?? area.areaId })),
    sections: plan.sections.map(section => ({
      ...section,
      areaId: areaIdOf(section),
      rows: section.rows.map(row => ({ ...row, seats: row.seats.map(renamed) })),
    })),
  }
}

/** Maps the id of each new thing to the id of the vanished old thing with the same name. */
function matched<T>(
  old: readonly T[],
  now: readonly T[],
  idAndName: (thing: T) => readonly [id: string, name: string],
): Map<string, string> {
  const [before, after] = [new Map(old.map(idAndName)), new Map(now.map(idAndName))]
  const vanished = new Map([...before].flatMap(([id, name]) => (after.has(id) ? [] : [[name, id] as const])))
  const ids = new Map<string, string>()
  for (const [id, name] of after) {
    const oldId = before.has(id) ? undefined : vanished.get(name)
    if (oldId === undefined) continue
    ids.set(id, oldId)
    vanished.delete(name)
  }
  return ids
}
