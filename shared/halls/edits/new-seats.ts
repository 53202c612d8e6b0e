import { newSeatIds } from '../ids'
import { type Lettering, type Numbering, seatLabels } from '../numbering'
import {
  type FoundSeat,
  type HallPlan,
  type PlanRow,
  type PlanSeat,
  type PlanSection,
  seatsIn,
} from '../plan'
import { distance } from '../seating-blocks'
import { newArea, withRowsIn } from './areas'
import {
  behind,
  boxAround,
  cornerAt,
  cornersOf,
  dot,
  heading,
  middleOf,
  middleOfShape,
  minus,
  origin,
  type Point,
  placedAt,
  plus,
  pointsOf,
  usualStep,
} from './geometry'
import { nextRowLabels, nextSeatLabel } from './labels'
import { withNewFixture } from './new-shapes'
import { type PlanEditResult, selectionOf, united } from './selection'

/** The positions of new seats, before they have ids and labels. Each list is a row. */
export interface NewSeatLayout {
  rows: Point[][]
  /** The corners of the table, if the single row surrounds one. */
  table?: Point[]
}

const series = (count: number) => Array.from({ length: count }, (_, n) => n)

/** Creates a block of rows centred on `middle`. @param curve the angle that the front row spans, in degrees */
export function blockAt(
  middle: Point,
  { rows, seats, curve }: { rows: number; seats: number; curve: number },
): NewSeatLayout {
  const front = ((seats - 1) * usualStep.seat) / ((curve * Math.PI) / 180)
  const seatAt = (row: number, seat: number): Point => {
    const x = (seat - (seats - 1) / 2) * usualStep.seat
    const y = (row - (rows - 1) / 2) * usualStep.row
    if (curve === 0 || seats < 3) return plus(middle, { x, y })
    const radius = front + row * usualStep.row
    return plus(middle, { x: radius * Math.sin(x / radius), y: y - radius * (1 - Math.cos(x / radius)) })
  }
  return { rows: series(rows).map(row => series(seats).map(seat => seatAt(row, seat))) }
}

/** The distance from a table's edge to the centre of its seats. */
const legRoom = 0.6

/** A round table, or a long one with seats on two sides. Seats are listed clockwise. */
export function tableAt(
  middle: Point,
  { seats, isRound }: { seats: number; isRound: boolean },
): NewSeatLayout {
  if (isRound) {
    const radius = Math.max(1.15, 0.6 / Math.sin(Math.PI / Math.max(2, seats)))
    const circle = (count: number, circleRadius: number) =>
      series(count).map(n =>
        plus(
          middle,
          { x: Math.sin((2 * Math.PI * n) / count), y: -Math.cos((2 * Math.PI * n) / count) },
          circleRadius,
        ),
      )
    return { rows: [circle(seats, radius)], table: circle(24, radius - legRoom) }
  }
  const side = Math.ceil(seats / 2)
  const xOf = (n: number) => (n - (side - 1) / 2) * usualStep.seat
  const half = { x: (side * usualStep.seat) / 2, y: 0.55 }
  const seatAt = (n: number) =>
    n < side ? { x: xOf(n), y: -half.y - legRoom } : { x: -xOf(n - side), y: half.y + legRoom }
  const corners = pointsOf(cornersOf({ left: -half.x, right: half.x, top: -half.y, bottom: half.y }))
  return {
    rows: [series(seats).map(n => plus(middle, seatAt(n)))],
    table: corners.map(at => plus(middle, at)),
  }
}

/** The seat that is nearest to any of `points`, if it is within `reach`. */
export function seatNear(plan: HallPlan, points: readonly Point[], reach: number): FoundSeat | undefined {
  let [found, least]: [FoundSeat | undefined, number] = [undefined, reach]
  for (const one of seatsIn(plan))
    for (const point of points) {
      const own = distance(one.seat, point)
      if (own < least) [found, least] = [one, own]
    }
  return found
}

export interface SeatingOptions extends Lettering {
  /** The section to add the seats to, or the name of a new section. */
  section: PlanSection | string
  zone: string | undefined
  numbering: Numbering
}

/** Adds rows or a table. Their labels continue from the section's existing ones. */
export function withSeating(
  plan: HallPlan,
  { rows, table }: NewSeatLayout,
  options: SeatingOptions,
): PlanEditResult {
  const { section: wanted, zone, numbering, without } = options
  const section = typeof wanted === 'string' ? { ...newArea(plan, wanted), rows: [] } : wanted
  const labels = nextRowLabels(section, rows.length, { without, isTable: table !== undefined })
  const nextId = newSeatIds()
  const added = rows.map((points, n): PlanRow => {
    const numbers = seatLabels([points.length], numbering)
    const seats = points.map((at, place) => newSeat(nextId(), numbers[place] ?? '', zone, at))
    return { label: labels[n] ?? '', ...(table && { isTable: true }), seats }
  })
  const seated = {
    plan: withRowsIn(plan, section, added),
    selection: selectionOf(added.flatMap(row => row.seats)),
  }
  if (!table) return seated
  const furnished = withNewFixture(seated.plan, { kind: 'table', label: '', points: table.map(cornerAt) })
  return { plan: furnished.plan, selection: united(seated.selection, furnished.selection) }
}

const newSeat = (seatId: string, label: string, zone: string | undefined, at: Point): PlanSeat =>
  placedAt({ seatId, label, kind: 'seat' as const, ...(zone && { zone }) }, at)

/** A new seat joins a row if it is within half the row spacing of that row, and within `along` of one of its seats. */
const joins = { along: 3, aside: usualStep.row / 2 }

/** The row that a seat at `point` would join, and the seat's position once it is aligned with that row. */
export function inLineWithRow(plan: HallPlan, point: Point): { beside: FoundSeat; at: Point } | undefined {
  const beside = seatNear(plan, [point], joins.along)
  if (!beside) return undefined
  const { row, seat } = beside
  if (row.isTable) return { beside, at: point }
  const place = row.seats.indexOf(seat)
  const along = heading(row.seats[place - 1] ?? seat, row.seats[place + 1] ?? seat)
  const offset = minus(point, seat)
  if (Math.abs(dot(offset, behind(along))) > joins.aside) return undefined
  const ahead = dot(offset, along)
  const steps = Math.max(1, Math.round(Math.abs(ahead) / usualStep.seat))
  return { beside, at: plus(seat, along, (ahead < 0 ? -steps : steps) * usualStep.seat) }
}

/** Shifts new rows by less than a seat width, to align them with the stage's axis or a nearby row. */
export function inLineWithRows(plan: HallPlan, { rows }: NewSeatLayout): NewSeatLayout {
  const [front = []] = rows
  const own = front[front.length >> 1] ?? origin
  const near = seatNear(plan, [own], joins.along)?.seat ?? own
  const stage = plan.fixtures.find(({ kind }) => kind === 'stage')
  const toAxis = stage ? middleOfShape(stage).x - middleOf(boxAround(front)).x : Infinity
  const toStep = (offset: number, step: number) => Math.round(offset / step) * step - offset
  const by = {
    x: Math.abs(toAxis) < usualStep.seat ? toAxis : toStep(own.x - near.x, usualStep.seat),
    y: toStep(own.y - near.y, usualStep.row),
  }
  return { rows: rows.map(row => row.map(point => plus(point, by))) }
}

/** Adds one seat to the row of `beside`, in that seat's zone. */
export function withSeatBeside(plan: HallPlan, { section, row, seat }: FoundSeat, at: Point): PlanEditResult {
  const added = newSeat(newSeatIds()(), nextSeatLabel(row, seat), seat.zone, at)
  return { plan: withRowsIn(plan, section, [{ ...row, seats: [added] }]), selection: selectionOf([added]) }
}
