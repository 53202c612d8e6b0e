import { extent, type Point } from './row-order'
import type { Section, Stage } from './venue'

/** Where a point lies as seen from one side of the stage, in seat widths. */
export interface Facing {
  /** How far the point is in front of that side; negative if behind it. */
  depth(point: Point): number
  /** How far the point is to the left or the right of that side's middle. */
  aside(point: Point): number
}

/** If the stage is unknown, assume that it ends this far in front of the section's first row. */
const assumedStageGap = 3

/** The four sides of the stage, the two long ones first. Without a stage, a single side above the centre of the section. */
export function sidesOf(section: Section, stage: Stage | undefined): [Facing, ...Facing[]] {
  if (!stage) {
    const seats = section.rows.flatMap(row => row.seats)
    const x = extent(seats.map(seat => seat.x)).middle
    const y = extent(seats.map(seat => seat.y)).low - assumedStageGap
    return [sideOf([{ x, y }], { x: 0, y: 1 })]
  }
  const corners = stage.points.map(([x, y]) => ({ x, y }))
  const { x, y } = lengthwise(corners)
  const side = (outwards: Point) => sideOf(corners, outwards)
  return [side({ x: -y, y: x }), side({ x: y, y: -x }), side({ x, y }), side({ x: -x, y: -y })]
}

/** A row beyond a corner faces the side of the stage that is parallel to the row. A table faces the long side. */
export function sideFaced(
  sides: readonly [Facing, ...Facing[]],
  seats: readonly Point[],
  isTable = false,
): Facing {
  const [first = sides[0], second] = sides.filter(side => extent(seats.map(side.depth)).middle > 0)
  const width = (side: Facing) => extent(seats.map(side.aside)).length
  return second && !isTable && width(second) > width(first) ? second : first
}

function sideOf(corners: readonly Point[], outwards: Point): Facing {
  const out = ({ x, y }: Point) => x * outwards.x + y * outwards.y
  const across = ({ x, y }: Point) => x * outwards.y - y * outwards.x
  const edge = extent(corners.map(out)).high
  const { middle } = extent(corners.map(across))
  return { depth: point => out(point) - edge, aside: point => across(point) - middle }
}

/** A stage counts as rotated if a rotated bounding box has at most this fraction of the axis-aligned box's area. */
const turnedBelow = 0.8

/** The unit vector along which a shape is longest: either an axis of the plan or one of the shape's edges. */
function lengthwise(corners: readonly Point[]): Point {
  const boxAlong = ({ x, y }: Point) => {
    const along = extent(corners.map(corner => corner.x * x + corner.y * y)).length
    const across = extent(corners.map(corner => corner.y * x - corner.x * y)).length
    return { area: along * across, direction: along >= across ? { x, y } : { x: -y, y: x } }
  }
  const upright = boxAlong({ x: 1, y: 0 })
  let best = { ...upright, area: upright.area * turnedBelow }
  for (const [n, to] of corners.entries()) {
    const from = corners.at(n - 1) ?? to
    const angle = Math.atan2(to.y - from.y, to.x - from.x)
    const turned = boxAlong({ x: Math.cos(angle), y: Math.sin(angle) })
    if (turned.area < best.area) best = turned
  }
  return best.direction
}
