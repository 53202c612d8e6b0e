import { Nearby } from '../files/geometry'
import { type HallObstacle, outlineOver } from '../obstacles'
import type { PlanRow } from '../plan'
import type { TypedSection } from './reading'

/** Missing seats within this distance, in seat widths, belong to the same obstacle. A desk may span an aisle. */
const reach: Record<HallObstacle, number> = { pillar: 1.6, desk: 2.5 }

/** Removes the missing seats from laid-out rows, and outlines the obstacles in their place. */
export function withoutMissing(rows: readonly PlanRow[], missing: TypedSection['missing']) {
  const obstacles = (['pillar', 'desk'] as const).flatMap(obstacle => {
    const left = new Set(
      rows.flatMap(row => row.seats.filter(({ seatId }) => missing.get(seatId) === obstacle)),
    )
    const nearby = new Nearby(reach[obstacle], [...left])
    return Array.from(left, first => {
      const under = [first]
      for (const seat of under) under.push(...nearby.around(seat).filter(other => left.delete(other)))
      return { obstacle, points: outlineOver(obstacle, under) }
    })
  })
  const kept = rows.map(row => ({ ...row, seats: row.seats.filter(({ seatId }) => !missing.has(seatId)) }))
  return { rows: kept.filter(({ seats }) => seats.length > 0), obstacles }
}
