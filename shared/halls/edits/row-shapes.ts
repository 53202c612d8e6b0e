import type { HallPlan, PlanRow, PlanSeat } from '../plan'
import { distance } from '../seating-blocks'
import { withMovedSeats } from './change'
import { behind, dot, heading, minus, origin, type Point, placedAt, plus, runsBackwards } from './geometry'
import { type PlanSelection, selectedSeats } from './selection'

/** The selected seats of one row, from the left, measured along the row. */
interface RowGeometry {
  seats: PlanSeat[]
  /** Each seat's distance from the middle, along the row; negative on the left. */
  offsets: number[]
  length: number
  middle: Point
  /** The direction from the left end to the right end. */
  along: Point
  /** How far these seats lie behind the first selected row of their section. */
  depth: number
}

/** The selected seats in each row, excluding tables, grouped by section with the front row first. */
function runsOf(plan: HallPlan, selection: PlanSelection): RowGeometry[][] {
  const sections = new Map<object, Map<PlanRow, PlanSeat[]>>()
  for (const { section, row, seat } of selectedSeats(plan, selection)) {
    if (row.isTable) continue
    const rows = sections.get(section) ?? new Map<PlanRow, PlanSeat[]>()
    sections.set(section, rows)
    if (!rows.get(row)?.push(seat)) rows.set(row, [seat])
  }
  return [...sections.values()].map(rows => {
    const runs = [...rows.values()].map(runOf)
    const back = behind(runs[0]?.along ?? origin)
    const front = Math.min(...runs.map(run => dot(run.middle, back)))
    return runs
      .map(run => ({ ...run, depth: dot(run.middle, back) - front }))
      .sort((a, b) => a.depth - b.depth)
  })
}

function runOf(listed: PlanSeat[]): Omit<RowGeometry, 'depth'> {
  const seats = runsBackwards(listed[0] ?? origin, listed.at(-1) ?? origin) ? listed.toReversed() : listed
  const [first = origin, last = first] = [seats[0], seats.at(-1)]
  let length = 0
  const offsets = seats
    .map((seat, n) => (length += distance(seats[n - 1] ?? seat, seat)))
    .map(offset => offset - length / 2)
  const after = offsets.findIndex(offset => offset >= 0)
  const [a = first, b = first] = [seats[after - 1], seats[after]]
  return {
    seats,
    offsets,
    length,
    middle: plus(b, heading(b, a), offsets[after] ?? 0),
    along: heading(first, last),
  }
}

function rearranged<T extends RowGeometry>(
  plan: HallPlan,
  runs: readonly T[],
  to: (run: T, place: number, seat: Point) => Point,
): HallPlan {
  const moved = runs.flatMap(run =>
    run.seats.map((seat, n) => [seat.seatId, placedAt(seat, to(run, n, seat))] as const),
  )
  return withMovedSeats(plan, new Map(moved))
}

/** The geometry of the selected rows. A value is undefined if too few seats or rows are selected to measure it. */
export interface RowShape {
  /** The angle that the front row spans, in degrees; positive if its ends are nearer to the stage. */
  curve: number | undefined
  /** In seat widths, from centre to centre. */
  seatStep: number | undefined
  rowStep: number | undefined
}

export function shapeOf(plan: HallPlan, selection: PlanSelection): RowShape {
  const [runs = []] = runsOf(plan, selection)
  const front = runs.find(run => run.seats.length > 2)
  const seatSteps = runs.flatMap(({ seats }) =>
    stepsOf(
      seats.filter(seat => !seat.insteadOf),
      distance,
    ),
  )
  return {
    curve: front && curveOf(front),
    seatStep: usualOf(seatSteps),
    rowStep: usualOf(stepsOf(runs, (a, b) => b.depth - a.depth)),
  }
}

const stepsOf = <T>(all: readonly T[], step: (a: T, b: T) => number): number[] =>
  all.slice(1).map((one, n) => step(all[n] ?? one, one))

/** Uses the lower median, so that aisles do not affect the result. Overlapping items are ignored. */
function usualOf(steps: readonly number[]): number | undefined {
  const sorted = steps.filter(step => step > 0.1).sort((a, b) => a - b)
  return sorted[(sorted.length - 1) >> 1]
}

/** At one end of an arc, the angle between the chord and the line to the arc's midpoint is a quarter of the arc's angle. */
function curveOf({
  seats: [first = origin],
  middle,
  along,
}: Omit<RowGeometry, 'seats'> & { seats: Point[] }): number {
  const toMiddle = minus(middle, first)
  return (4 * Math.atan2(dot(toMiddle, behind(along)), dot(toMiddle, along)) * 180) / Math.PI
}

/** The maximum curve of a row, in degrees. */
export const curveAtMost = 270

/** Bends the selected rows of each section into concentric arcs. At 0 degrees the rows are straight. */
export function curved(plan: HallPlan, selection: PlanSelection, degrees: number): HallPlan {
  const angle = (Math.min(curveAtMost, Math.max(-curveAtMost, degrees)) * Math.PI) / 180
  const arcs = runsOf(plan, selection).flatMap(all => {
    const runs = all.filter(run => run.seats.length > 2 && run.length > 0)
    // The angle applies to the innermost arc. That is the front row, or the back row if the rows bend away from the
    // stage.
    const inner = angle >= 0 ? runs[0] : runs.at(-1)
    return inner ? runs.map(run => ({ ...run, radius: inner.length / angle + run.depth - inner.depth })) : []
  })
  return rearranged(plan, arcs, ({ offsets, middle, along, radius }, n) => {
    const offset = offsets[n] ?? 0
    if (angle === 0) return plus(middle, along, offset)
    const aside = plus(middle, along, radius * Math.sin(offset / radius))
    return plus(aside, behind(along), -radius * (1 - Math.cos(offset / radius)))
  })
}

/** Seats further apart than the maximum are no longer neighbours. */
export const stepLimits = { seat: { least: 0.8, most: 1.45 }, row: { least: 0.8, most: 10 } }

const limited = (step: number, { least, most }: { least: number; most: number }) =>
  Math.min(most, Math.max(least, step))

/** Stretches each selected row around its middle until its seats are `step` apart. */
export function withSeatStep(plan: HallPlan, selection: PlanSelection, step: number): HallPlan {
  const { seatStep } = shapeOf(plan, selection)
  if (!seatStep) return plan
  const factor = limited(step, stepLimits.seat) / seatStep
  return rearranged(plan, runsOf(plan, selection).flat(), ({ middle }, _, seat) =>
    plus(middle, minus(seat, middle), factor),
  )
}

/** Moves the selected rows until they are `step` apart. The front row does not move. */
export function withRowStep(plan: HallPlan, selection: PlanSelection, step: number): HallPlan {
  const { rowStep } = shapeOf(plan, selection)
  if (!rowStep) return plan
  const more = limited(step, stepLimits.row) / rowStep - 1
  return rearranged(plan, runsOf(plan, selection).flat(), ({ along, depth }, _, seat) =>
    plus(seat, behind(along), depth * more),
  )
}
