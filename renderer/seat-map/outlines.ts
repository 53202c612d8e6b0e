import { cornersOf } from '#shared/halls/edits/geometry'
import type { BoundingBox, SeatPlan, SeatPlanRow } from '../seat-plan/plan'

/** A section's outline, drawn when its seats are too small to see. */
export interface SectionOutline {
  /** Index into `Plan.areas`. */
  area: number
  /** The outline runs through the centres of the outermost seats, so it follows a curved or tilted section. */
  points: readonly (readonly [x: number, y: number])[]
  box: BoundingBox
  /** The position of the section's name: the middle seat of its middle row. */
  x: number
  y: number
  /** The zone that contains most of the section's seats, as an index into `Plan.zones`. */
  zone: number
}

/** The maximum number of points on one side of an outline. */
const pointsOnSide = 9

/** The sections of a plan that have seats, in the order of its areas. */
export function outlinesOf(plan: SeatPlan): SectionOutline[] {
  const rowsOf: SeatPlanRow[][] = plan.areas.map(() => [])
  for (const row of plan.rows) if (row.count > 0) rowsOf[row.area]?.push(row)
  return rowsOf.flatMap((rows, area) => (rows.length > 0 ? [outlineOf(plan, area, rows)] : []))
}

function outlineOf(plan: SeatPlan, area: number, rows: readonly SeatPlanRow[]): SectionOutline {
  const [front, back] = [rows[0], rows.at(-1)]
  if (!front || !back) throw new RangeError(`Section ${area} has no rows`)
  const last = (row: SeatPlanRow) => row.first + row.count - 1
  const along = (row: SeatPlanRow) => Array.from({ length: row.count }, (_, place) => row.first + place)
  const seats = [
    ...sampled(along(front)),
    ...sampled(rows.map(last)),
    ...sampled(along(back)).reverse(),
    ...sampled(rows.map(row => row.first)).reverse(),
  ]
  const box = boxOf(plan, rows)
  // Tables have no front and back row.
  const points = rows.some(row => row.isTable)
    ? cornersOf(box)
    : seats.map(index => [plan.x[index] ?? 0, plan.y[index] ?? 0] as const)
  const middle = rows[rows.length >> 1] ?? front
  const at = middle.first + (middle.count >> 1)
  return {
    area,
    points,
    box,
    zone: commonZone(plan, rows),
    x: plan.x[at] ?? 0,
    y: plan.y[at] ?? 0,
  }
}

/** Picks the first seat, the last seat and some evenly spaced ones in between. */
function sampled(seats: readonly number[]): number[] {
  const count = Math.min(seats.length, pointsOnSide)
  if (count < 2) return [...seats]
  return Array.from(
    { length: count },
    (_, n) => seats[Math.round((n * (seats.length - 1)) / (count - 1))] ?? 0,
  )
}

function boxOf(plan: SeatPlan, rows: readonly SeatPlanRow[]): BoundingBox {
  const box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity }
  for (const row of rows)
    for (let index = row.first; index < row.first + row.count; index++) {
      box.left = Math.min(box.left, plan.x[index] ?? 0)
      box.right = Math.max(box.right, plan.x[index] ?? 0)
      box.top = Math.min(box.top, plan.y[index] ?? 0)
      box.bottom = Math.max(box.bottom, plan.y[index] ?? 0)
    }
  return box
}

function commonZone(plan: SeatPlan, rows: readonly SeatPlanRow[]): number {
  const counts = plan.zones.map(() => 0)
  for (const row of rows)
    for (let index = row.first; index < row.first + row.count; index++) {
      const zone = plan.zone[index] ?? 0
      counts[zone] = (counts[zone] ?? 0) + 1
    }
  return counts.indexOf(Math.max(...counts))
}

/** The section whose shape is nearest to a point, or undefined when none is within `reach`. */
export function outlineAt(
  outlines: readonly SectionOutline[],
  x: number,
  y: number,
  reach: number,
): SectionOutline | undefined {
  let found: SectionOutline | undefined
  let least = reach
  for (const outline of outlines) {
    const distance = distanceToShape(outline.points, x, y)
    if (distance > least || (found && distance === least)) continue
    found = outline
    least = distance
  }
  return found
}

/** How far a point is from a shape; 0 inside it. */
export function distanceToShape(points: SectionOutline['points'], x: number, y: number): number {
  return isInside(points, x, y) ? 0 : distanceTo(points, x, y)
}

function isInside(points: SectionOutline['points'], x: number, y: number): boolean {
  let isIn = false
  for (const [n, [ax, ay]] of points.entries()) {
    const [bx, by] = points[(n + 1) % points.length] ?? [ax, ay]
    if (ay > y !== by > y && x < ((bx - ax) * (y - ay)) / (by - ay) + ax) isIn = !isIn
  }
  return isIn
}

function distanceTo(points: SectionOutline['points'], x: number, y: number): number {
  let least = Infinity
  for (const [n, [ax, ay]] of points.entries()) {
    const [bx, by] = points[(n + 1) % points.length] ?? [ax, ay]
    const length = (bx - ax) ** 2 + (by - ay) ** 2
    const part =
      length === 0 ? 0 : Math.max(0, Math.min(1, ((x - ax) * (bx - ax) + (y - ay) * (by - ay)) / length))
    least = Math.min(least, Math.hypot(ax + part * (bx - ax) - x, ay + part * (by - ay) - y))
  }
  return least
}
