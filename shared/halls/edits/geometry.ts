import { coordinate, rounded } from '../coordinate'
import { distance, type Point } from '../seating-blocks'

export type { Point }

export interface BoundingBox {
  left: number
  top: number
  right: number
  bottom: number
}

/** The corners of a stage, a standing area or another shape. */
export type Corners = readonly (readonly [x: number, y: number])[]

export const origin: Point = { x: 0, y: 0 }

export const pointsOf = (corners: Corners): Point[] => corners.map(([x, y]) => ({ x, y }))

/** The bounding box of `points`, or the origin if there are none. */
export function boxAround(points: readonly Point[]): BoundingBox {
  const [first = origin] = points
  const box = { left: first.x, top: first.y, right: first.x, bottom: first.y }
  for (const { x, y } of points) {
    if (x < box.left) box.left = x
    if (x > box.right) box.right = x
    if (y < box.top) box.top = y
    if (y > box.bottom) box.bottom = y
  }
  return box
}

export const middleOf = ({ left, top, right, bottom }: BoundingBox): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
})

export const middleOfShape = ({ points }: { points: Corners }): Point => middleOf(boxAround(pointsOf(points)))

export const isWithin = ({ left, top, right, bottom }: BoundingBox, { x, y }: Point): boolean =>
  x >= left && x <= right && y >= top && y <= bottom

/** Clockwise from the top left. */
export const cornersOf = ({ left, top, right, bottom }: BoundingBox): [number, number][] => [
  [left, top],
  [right, top],
  [right, bottom],
  [left, bottom],
]

/** Whether a row listed from `first` to `last` runs leftwards, or upwards if it is nearly vertical. */
export function runsBackwards(first: Point, last: Point): boolean {
  const [across, down] = [last.x - first.x, last.y - first.y]
  return Math.abs(across) > Math.abs(down) / 100 ? across < 0 : down < 0
}

/** The default spacing in seat widths: between seats, between rows, and across an aisle. */
export const usualStep = { seat: 1.05, row: 1.3, aisle: 2.35 }

export const plus = (a: Point, b: Point, times = 1): Point => ({ x: a.x + b.x * times, y: a.y + b.y * times })
export const minus = (a: Point, b: Point): Point => plus(a, b, -1)
export const dot = (a: Point, b: Point): number => a.x * b.x + a.y * b.y

/** The unit vector from `a` towards `b`. Points right if they coincide. */
export function heading(a: Point, b: Point): Point {
  const length = distance(a, b)
  return length === 0 ? { x: 1, y: 0 } : plus(origin, minus(b, a), 1 / length)
}

/** Rotates a direction a quarter turn clockwise. For a row that runs to the right, the result points away from the stage. */
export const behind = ({ x, y }: Point): Point => ({ x: -y, y: x })

/** The largest coordinate of a plan. */
export const edge = coordinate.maxValue ?? 0

/** The nearest coordinate that a plan can store. */
export const onPlan = (value: number): number => rounded(Math.min(edge, Math.max(-edge, value)))

export const placedAt = <T extends object>(thing: T, { x, y }: Point) => ({
  ...thing,
  x: onPlan(x),
  y: onPlan(y),
})

export const cornerAt = ({ x, y }: Point): [number, number] => [onPlan(x), onPlan(y)]
