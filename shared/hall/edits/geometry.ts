import type { Point } from '../../domain/seating-blocks'

export type { Point }

export interface Box {
  left: number
  top: number
  right: number
  bottom: number
}

/** The corners of a stage, a standing area or another shape. */
export type Corners = readonly (readonly [x: number, y: number])[]

export const origin: Point = { x: 0, y: 0 }

export const pointsOf = (corners: Corners): Point[] => corners.map(([x, y]) => ({ x, y }))

/** The smallest box around `points`; without points, the origin. */
export function boxAround(points: readonly Point[]): Box {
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

export const middleOf = ({ left, top, right, bottom }: Box): Point => ({
  x: (left + right) / 2,
  y: (top + bottom) / 2,
})

export const middleOfShape = ({ points }: { points: Corners }): Point => middleOf(boxAround(pointsOf(points)))

export const isWithin = ({ left, top, right, bottom }: Box, { x, y }: Point): boolean =>
  x >= left && x <= right && y >= top && y <= bottom

/** Clockwise from the top left. */
export const cornersOf = ({ left, top, right, bottom }: Box): [number, number][] => [
  [left, top],
  [right, top],
  [right, bottom],
  [left, bottom],
]

/** Whether a row that is listed from `first` to `last` runs leftwards, or upwards where it is nearly vertical. */
export function runsBackwards(first: Point, last: Point): boolean {
  const [across, down] = [last.x - first.x, last.y - first.y]
  return Math.abs(across) > Math.abs(down) / 100 ? across < 0 : down < 0
}
