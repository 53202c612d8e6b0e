import { isWithin, type Point } from '#shared/halls/edits/geometry'
import {
  type PlanSelection,
  selectionOf,
  shapesOf,
  wholeRows,
  wholeSections,
  wholeShape,
} from '#shared/halls/edits/selection'
import type { FoundSeat } from '#shared/halls/plan'
import type { MapViewport } from '../../../../seat-map/map-view'
import { distanceToShape } from '../../../../seat-map/outlines'
import { meansSeats } from '../../../../seat-map/scene'
import { labelBox, type PlanLabel } from '../../../../seat-map/section-names'
import type { DrawnPlan } from './drawn-plan'
import { seatUnder } from './use-hover'

export interface MapSelection {
  selection: PlanSelection
  seat?: FoundSeat
}

/** The hit distance for a line or a standalone label, in seat widths. */
const lineReach = 0.6

/**
 * Finds the seat, row letter, section name or shape at a point. When seats are too small to click, hitting one picks its
 * section.
 * @param clicks a double click picks a seat's row, and a triple click picks its section
 */
export function pick(
  drawn: DrawnPlan,
  labels: readonly PlanLabel[],
  view: MapViewport,
  at: Point,
  clicks = 1,
): MapSelection | undefined {
  const { hall, plan } = drawn
  const seat = drawn.seatAt(seatUnder(drawn, view, at))
  if (seat) {
    if (clicks > 2 || !meansSeats({ plan, camera: view.camera }, false))
      return { selection: wholeSections(hall, [seat.section]) }
    return clicks === 2
      ? { selection: wholeRows(hall, [seat.row]) }
      : { selection: selectionOf([seat.seat]), seat }
  }
  const pitch = plan.pitch * view.camera.scale
  const label = labels.find(label => pitch >= label.fromPitch && isWithin(labelBox(plan, label), at))
  const row = label?.kind === 'row' && drawn.seatAt(plan.rows[label.of]?.first ?? 0)?.row
  if (row) return { selection: wholeRows(hall, [row]) }
  if (label) return { selection: wholeSections(hall, hall.sections.slice(label.of, label.of + 1)) }
  const shape = shapesOf(hall).findLast(
    ({ points }) => distanceToShape(points, at.x, at.y) <= (points.length > 2 ? 0 : lineReach),
  )
  return shape && { selection: wholeShape(hall, shape) }
}
