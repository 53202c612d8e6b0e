import { type FoundSeat, type HallPlan, type PlanRow, type PlanSeat, seatsIn } from '../plan'
import { distance } from '../seating-blocks'
import {
  type BoundingBox,
  boxAround,
  type Corners,
  isWithin,
  middleOf,
  middleOfShape,
  pointsOf,
} from './geometry'

/** What an edit applies to: seats by `seatId`, and fixtures, standing areas or the picture by their ids. */
export interface PlanSelection {
  seats: ReadonlySet<string>
  shapes: ReadonlySet<string>
}

/** The plan after an edit, with the items that the edit created. */
export interface PlanEditResult {
  plan: HallPlan
  selection: PlanSelection
}

/** The id of the background picture in a selection's shapes. Stored ids never contain a colon. */
export const pictureId = ':picture'

export const selectionOf = (seats: Iterable<PlanSeat>, shapes: Iterable<string> = []): PlanSelection => ({
  seats: new Set(Array.from(seats, seat => seat.seatId)),
  shapes: new Set(shapes),
})

export const nothing = selectionOf([])

export const united = (a: PlanSelection, b: PlanSelection): PlanSelection => ({
  seats: new Set([...a.seats, ...b.seats]),
  shapes: new Set([...a.shapes, ...b.shapes]),
})

export const includes = (all: PlanSelection, part: PlanSelection): boolean =>
  [...part.seats].every(id => all.seats.has(id)) && [...part.shapes].every(id => all.shapes.has(id))

/** Adds `part` to the selection, or removes it if it is already fully selected. */
export function toggled(all: PlanSelection, part: PlanSelection): PlanSelection {
  if (!includes(all, part)) return united(all, part)
  return {
    seats: new Set([...all.seats].filter(id => !part.seats.has(id))),
    shapes: new Set([...all.shapes].filter(id => !part.shapes.has(id))),
  }
}

export interface PlanShape {
  id: string
  name: string
  kind: HallPlan['fixtures'][number]['kind'] | 'standing'
  points: Corners
}

/** The standing areas and fixtures of a plan, in stacking order. */
export const shapesOf = ({ standing, fixtures }: HallPlan): PlanShape[] => [
  ...standing.map(({ areaId, name, points }) => ({ id: areaId, name, kind: 'standing' as const, points })),
  ...fixtures.map(({ fixtureId, label, kind, points }) => ({ id: fixtureId, name: label, kind, points })),
]

export const selectedShapes = (plan: HallPlan, { shapes }: PlanSelection): PlanShape[] =>
  shapes.size === 0 ? [] : shapesOf(plan).filter(({ id }) => shapes.has(id))

export function selectedSeats(plan: HallPlan, { seats }: PlanSelection): FoundSeat[] {
  const found: FoundSeat[] = []
  if (seats.size === 0) return found
  for (const section of plan.sections)
    for (const row of section.rows)
      for (const seat of row.seats) if (seats.has(seat.seatId)) found.push({ section, row, seat })
  return found
}

/** The bounding box of the selected shapes and seat centres. */
export const boxOf = (plan: HallPlan, selection: PlanSelection): BoundingBox =>
  boxAround([
    ...selectedSeats(plan, selection).map(({ seat }) => seat),
    ...selectedShapes(plan, selection).flatMap(shape => pointsOf(shape.points)),
  ])

export const seatsWhere = (plan: HallPlan, test: (seat: PlanSeat) => unknown): PlanSelection =>
  selectionOf(Array.from(seatsIn(plan), ({ seat }) => seat).filter(test))

/** Seats whose centre is in `box`, and shapes entirely inside it. */
export const within = (plan: HallPlan, box: BoundingBox): PlanSelection => ({
  seats: seatsWhere(plan, seat => isWithin(box, seat)).seats,
  shapes: new Set(
    shapesOf(plan).flatMap(({ id, points }) => (pointsOf(points).every(at => isWithin(box, at)) ? [id] : [])),
  ),
})

export const everything = (plan: HallPlan): PlanSelection => ({
  seats: seatsWhere(plan, () => true).seats,
  shapes: new Set(shapesOf(plan).map(({ id }) => id)),
})

const standsAround = (row: PlanRow, shape: PlanShape) =>
  row.isTable && shape.kind === 'table' && distance(middleOf(boxAround(row.seats)), middleOfShape(shape)) < 1

/** Whole rows, including their tables. */
export function wholeRows(plan: HallPlan, rows: readonly PlanRow[]): PlanSelection {
  const tables = shapesOf(plan).filter(shape => rows.some(row => standsAround(row, shape)))
  return selectionOf(
    rows.flatMap(row => row.seats),
    tables.map(({ id }) => id),
  )
}

/** Whole sections, with their tables and the aisles that run through them. */
export function wholeSections(plan: HallPlan, sections: HallPlan['sections']): PlanSelection {
  const boxes = sections.map(({ rows }) => boxAround(rows.flatMap(row => row.seats)))
  const aisles = shapesOf(plan).filter(
    shape => shape.kind === 'aisle' && boxes.some(box => isWithin(box, middleOfShape(shape))),
  )
  return united(
    wholeRows(
      plan,
      sections.flatMap(({ rows }) => rows),
    ),
    selectionOf(
      [],
      aisles.map(({ id }) => id),
    ),
  )
}

/** A shape, with the seats around it if it is a table. */
export function wholeShape(plan: HallPlan, shape: PlanShape): PlanSelection {
  const rows = plan.sections.flatMap(({ rows }) => rows.filter(row => standsAround(row, shape)))
  return selectionOf(
    rows.flatMap(row => row.seats),
    [shape.id],
  )
}

/** The block of seats between two seats in a section, across all the rows from one to the other. */
export function between(from: FoundSeat, to: FoundSeat): PlanSelection {
  if (from.section !== to.section) return selectionOf([from.seat, to.seat])
  const span = <T>(all: readonly T[], a: number, b: number) => all.slice(Math.min(a, b), Math.max(a, b) + 1)
  const { rows } = from.section
  return selectionOf(
    span(rows, rows.indexOf(from.row), rows.indexOf(to.row)).flatMap(({ seats }) =>
      span(seats, placeLike(from, seats), placeLike(to, seats)),
    ),
  )
}

/** Maps a seat in another row to an index in `seats`. An end seat maps to the same end, and any other seat to the nearest one. */
function placeLike({ row, seat }: FoundSeat, seats: readonly PlanSeat[]): number {
  const isAtEnd = row.seats.length > 1 && (seat === row.seats[0] || seat === row.seats.at(-1))
  const far = seats.map((other, n) =>
    isAtEnd && n > 0 && n < seats.length - 1 ? Infinity : distance(other, seat),
  )
  return far.indexOf(Math.min(...far))
}
