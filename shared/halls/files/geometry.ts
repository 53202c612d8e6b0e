import { distance, type Point } from '../seating-blocks'

/** The row spacing in a generated plan, in seat widths. */
export const rowPitch = 1.25

export interface DraftBounds {
  left: number
  top: number
  right: number
  bottom: number
}

export function boxOf(points: readonly Point[]): DraftBounds {
  const { x = 0, y = 0 } = points[0] ?? {}
  const box = { left: x, top: y, right: x, bottom: y }
  for (const point of points) {
    box.left = Math.min(box.left, point.x)
    box.top = Math.min(box.top, point.y)
    box.right = Math.max(box.right, point.x)
    box.bottom = Math.max(box.bottom, point.y)
  }
  return box
}

export function middleOf(points: readonly Point[]): Point {
  const { left, top, right, bottom } = boxOf(points)
  return { x: (left + right) / 2, y: (top + bottom) / 2 }
}

export const isInside = ({ x, y }: Point, { left, top, right, bottom }: DraftBounds): boolean =>
  x >= left && x <= right && y >= top && y <= bottom

export const rectangle = (x: number, y: number, width: number, height: number): Point[] => [
  { x, y },
  { x: x + width, y },
  { x: x + width, y: y + height },
  { x, y: y + height },
]

const cornersOfEllipse = 24

export const ellipse = (x: number, y: number, radiusX: number, radiusY = radiusX): Point[] =>
  Array.from({ length: cornersOfEllipse }, (_, n) => {
    const angle = (2 * Math.PI * n) / cornersOfEllipse
    return { x: x + radiusX * Math.cos(angle), y: y + radiusY * Math.sin(angle) }
  })

export function move(points: readonly Point[], x: number, y: number): void {
  for (const point of points) {
    point.x += x
    point.y += y
  }
}

export const medianOf = (values: readonly number[]): number | undefined =>
  values.toSorted((a, b) => a - b)[(values.length - 1) >> 1]

/** Pairs each item with the next. */
export const pairsOf = <T>(things: readonly T[]): [T, T][] =>
  things.slice(1).map((thing, n) => [things[n] as T, thing])

/** A spatial index for finding the points within `reach` of a point. */
export class Nearby<T extends Point> {
  private readonly cells = new Map<number, T[]>()

  constructor(
    private readonly reach: number,
    points: readonly T[] = [],
  ) {
    for (const point of points) this.add(point)
  }

  add(point: T): void {
    const key = this.cellOf(point, 0, 0)
    const cell = this.cells.get(key)
    if (cell) cell.push(point)
    else this.cells.set(key, [point])
  }

  around(point: Point): T[] {
    const found: T[] = []
    for (let x = -1; x <= 1; x++)
      for (let y = -1; y <= 1; y++)
        for (const other of this.cells.get(this.cellOf(point, x, y)) ?? [])
          if (other !== point && distance(point, other) < this.reach) found.push(other)
    return found
  }

  private cellOf({ x, y }: Point, right: number, down: number): number {
    return (Math.floor(x / this.reach) + right) * 1e6 + Math.floor(y / this.reach) + down
  }
}
