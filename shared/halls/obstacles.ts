import { rounded } from './coordinate'
import { boxOf, ellipse, middleOf, rectangle } from './files/geometry'
import type { Point } from './seating-blocks'

/** An obstacle among the seats: a pillar or a sound desk. A plan stores it as a fixture of kind `other`. */
export type HallObstacle = 'pillar' | 'desk'

/** The outline of an obstacle that takes up the space of these seats. A pillar is round. */
export function outlineOver(obstacle: HallObstacle, seats: readonly Point[]): [number, number][] {
  const { left, top, right, bottom } = boxOf(seats)
  const [width, depth] = [right - left + 0.9, bottom - top + 0.9]
  const { x, y } = middleOf(seats)
  const corners =
    obstacle === 'pillar'
      ? ellipse(x, y, width / 2, depth / 2)
      : rectangle(x - width / 2, y - depth / 2, width, depth)
  return corners.map(corner => [rounded(corner.x), rounded(corner.y)])
}
