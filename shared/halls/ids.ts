import { folded } from '../base/folded'
import { newId } from '../base/ids'
import { slugOf } from '../events/event-details'
import { type HallPlan, type PlanSeat, type PlanSection, seatsIn } from './plan'

const randomPart = () => newId().slice(-8)

/** A new id for an area, zone, hall or layout. It starts with the name so that keys stay readable. */
export const newIdFor = (name: string): string =>
  `${slugOf(name).slice(0, 20).replace(/-+$/, '') || 'x'}-${randomPart().slice(-6)}`

/** Returns a generator of new seat ids. The ids are short, because a plan can have 60,000 of them. */
export function newSeatIds(): () => string {
  const batch = randomPart()
  let count = 0
  return () => `${batch}-${(count++).toString(36)}`
}

/**
 * Carries ids over from the previous plan to a typed or imported replacement. Zones and areas are matched by name, and
 * seats by section, row and label. Ids present in both plans are unchanged.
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

/** Maps the id of each new item to the id of the removed item with the same name. */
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
