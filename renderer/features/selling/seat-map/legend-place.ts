import { type Camera, type Size, toPlan, wholeVenue } from '../../../seat-map/camera'
import type { GridIndex } from '../../../seat-map/grid-index'
import { markedKindsIn } from '../../../seat-map/occupancy/filter'
import type { SeatPlan } from '../../../seat-plan/plan'

/** Where the legend and zoom buttons go: in the lower corners if those are empty, else in a strip below. */
export type LegendPlace = 'corners' | 'strip'

/** The sizes of the legend and the zoom buttons when they are in the corners, in CSS pixels. */
const legend = { width: 136, height: 184 }
const zoom = { width: 54, height: 126 }
const stripHeight = { mouse: 36, touch: 52 }

/** Fits the plan into `size` and positions the legend. Prefers the corners, which allow larger seats. */
export function layOutWithLegend(
  plan: SeatPlan,
  grid: GridIndex,
  size: Size,
  forTouch: boolean,
): { camera: Camera; legend: LegendPlace } {
  const camera = wholeVenue(plan, size)
  const isFree = (left: number, { width, height }: Size) => {
    const from = toPlan(camera, left, size.height - height)
    const to = toPlan(camera, left + width, size.height)
    let hasSeats = false
    grid.within({ left: from.x, right: to.x, top: from.y, bottom: to.y }, () => {
      hasSeats = true
    })
    const reachesIn = ({ points }: { points: readonly (readonly [number, number])[] }) =>
      points.some(([x]) => x >= from.x) &&
      points.some(([x]) => x <= to.x) &&
      points.some(([, y]) => y >= from.y)
    return !hasSeats && ![...plan.standing, ...plan.fixtures].some(reachesIn)
  }
  // The left corner has room for the legend entry of one kind of seat. Any other entries go above the zoom buttons.
  const right = markedKindsIn(plan).length > 1 ? legend : zoom
  return !forTouch && isFree(0, legend) && isFree(size.width - right.width, right)
    ? { camera, legend: 'corners' }
    : { camera: wholeVenue(plan, size, stripHeight[forTouch ? 'touch' : 'mouse']), legend: 'strip' }
}
