import type { HallPlan } from '../plan'
import { withMovedSeats } from './change'
import {
  type BoundingBox,
  cornerAt,
  edge,
  middleOf,
  minus,
  onPlan,
  type Point,
  placedAt,
  plus,
  pointsOf,
} from './geometry'
import { boxOf, type PlanSelection, pictureId, selectedSeats } from './selection'

/** Maps each selected seat, and each corner of a selected shape, to a new point. */
export function transformed(plan: HallPlan, selection: PlanSelection, to: (point: Point) => Point): HallPlan {
  const seats = selectedSeats(plan, selection).map(
    ({ seat }) => [seat.seatId, placedAt(seat, to(seat))] as const,
  )
  const reshaped = <T extends { points: [number, number][] }>(shape: T, id: string): T =>
    selection.shapes.has(id)
      ? { ...shape, points: pointsOf(shape.points).map(at => cornerAt(to(at))) }
      : shape
  return {
    ...withMovedSeats(plan, new Map(seats)),
    standing: plan.standing.map(area => reshaped(area, area.areaId)),
    fixtures: plan.fixtures.map(fixture => reshaped(fixture, fixture.fixtureId)),
  }
}

/** Moves the selection, stopping at the edge of the plan. */
export function moved(plan: HallPlan, selection: PlanSelection, by: Point): HallPlan {
  if (plan.picture && selection.shapes.has(pictureId))
    return { ...plan, picture: placedAt(plan.picture, plus(plan.picture, by)) }
  const { left, top, right, bottom } = boxOf(plan, selection)
  const step = {
    x: Math.min(edge - right, Math.max(-edge - left, by.x)),
    y: Math.min(edge - bottom, Math.max(-edge - top, by.y)),
  }
  return transformed(plan, selection, point => plus(point, step))
}

/** Rotates the selection clockwise. The pivot is the centroid, so that rotating back restores the original position. */
export function turned(plan: HallPlan, selection: PlanSelection, degrees: number): HallPlan {
  const seats = selectedSeats(plan, selection)
  const centre =
    seats.length === 0
      ? middleOf(boxOf(plan, selection))
      : seats.reduce((sum, { seat }) => plus(sum, seat, 1 / seats.length), { x: 0, y: 0 })
  const [cos, sin] = [Math.cos((degrees * Math.PI) / 180), Math.sin((degrees * Math.PI) / 180)]
  return transformed(plan, selection, point => {
    const { x, y } = minus(point, centre)
    return plus(centre, { x: x * cos - y * sin, y: x * sin + y * cos })
  })
}

/** Swaps left and right within the selection. */
export function flipped(plan: HallPlan, selection: PlanSelection): HallPlan {
  const middle = middleOf(boxOf(plan, selection))
  return transformed(plan, selection, ({ x, y }) => ({ x: 2 * middle.x - x, y }))
}

/** The minimum size of a shape, in seat widths. */
const smallest = 0.5

/** Stretches the selected shapes or the picture from the top left corner. The picture keeps its proportions. */
export function resized(
  plan: HallPlan,
  selection: PlanSelection,
  size: { width?: number; height?: number },
): HallPlan {
  if (plan.picture && selection.shapes.has(pictureId))
    return {
      ...plan,
      picture: { ...plan.picture, width: onPlan(Math.max(smallest, size.width ?? plan.picture.width)) },
    }
  const box = boxOf(plan, selection)
  const was = sizeOf(box)
  const factor = (wanted: number | undefined, now: number) =>
    wanted === undefined || now === 0 ? 1 : Math.max(smallest, wanted) / now
  return transformed(plan, selection, ({ x, y }) => ({
    x: box.left + (x - box.left) * factor(size.width, was.width),
    y: box.top + (y - box.top) * factor(size.height, was.height),
  }))
}

export const sizeOf = ({ left, top, right, bottom }: BoundingBox) => ({
  width: right - left,
  height: bottom - top,
})
