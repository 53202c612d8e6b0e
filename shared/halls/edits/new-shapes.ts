import { newIdFor } from '../ids'
import type { FoundSeat, HallPlan, StandingArea } from '../plan'
import { distance } from '../seating-blocks'
import type { Fixture } from '../venue'
import { newArea, removed } from './areas'
import { withRows } from './change'
import {
  behind,
  boxAround,
  cornerAt,
  dot,
  heading,
  isWithin,
  minus,
  type Point,
  placedAt,
  plus,
  pointsOf,
  usualStep,
} from './geometry'
import { type PlanEditResult, seatsWhere, selectionOf } from './selection'

export function withNewFixture(
  plan: HallPlan,
  fixture: Pick<Fixture, 'kind' | 'label' | 'points'>,
): PlanEditResult {
  const fixtureId = newIdFor(fixture.kind)
  return {
    plan: { ...plan, fixtures: [...plan.fixtures, { fixtureId, ...fixture }] },
    selection: selectionOf([], [fixtureId]),
  }
}

/** Adds a pillar or sound desk, and removes the seats under it. */
export function withObstacle(plan: HallPlan, label: string, points: Fixture['points']): PlanEditResult {
  const box = boxAround(pointsOf(points))
  const under = seatsWhere(plan, seat => isWithin(box, seat))
  return withNewFixture(removed(plan, under), { kind: 'other', label, points })
}

export function withStandingArea(
  plan: HallPlan,
  wanted: Pick<StandingArea, 'name' | 'capacity' | 'points'>,
): PlanEditResult {
  const area = { ...wanted, ...newArea(plan, wanted.name) }
  return { plan: { ...plan, standing: [...plan.standing, area] }, selection: selectionOf([], [area.areaId]) }
}

/** The lowest-numbered door label not yet used in the plan. */
export function nextDoorLabel({ fixtures }: HallPlan, labelOf: (number: string) => string): string {
  const used = new Set(fixtures.flatMap(({ kind, label }) => (kind === 'door' ? [label] : [])))
  let number = 1
  while (used.has(labelOf(String(number)))) number++
  return labelOf(String(number))
}

export type LineSegment = readonly [from: Point, to: Point]

/** A line across all rows of a section. It passes through the gap next to the seat, on the side where `point` is. */
export function lineThrough({ section, row, seat }: FoundSeat, point: Point): LineSegment {
  const place = row.seats.indexOf(seat)
  const [other = seat] = [row.seats[place + 1], row.seats[place - 1]]
    .filter(neighbour => neighbour !== undefined)
    .sort((a, b) => dot(minus(heading(seat, b), heading(seat, a)), minus(point, seat)))
  const gap = plus(seat, minus(other, seat), 0.5)
  const across = behind(heading(seat, other))
  const depths = section.rows.flatMap(({ seats }) => {
    const aside = seats.map(seat => Math.abs(dot(minus(seat, gap), behind(across))))
    const nearest = seats[aside.indexOf(Math.min(...aside))]
    return nearest ? [dot(minus(nearest, gap), across)] : []
  })
  return [plus(gap, across, Math.min(...depths) - 0.2), plus(gap, across, Math.max(...depths) + 0.2)]
}

/** Adds an aisle, opening a gap in every row it crosses so that the seats on either side are not neighbours. */
export function withAisle(plan: HallPlan, line: LineSegment): PlanEditResult {
  const opened = withRows(plan, row => {
    const after = row.isTable
      ? -1
      : row.seats.findIndex((seat, n) => crosses(line, [row.seats[n - 1] ?? seat, seat]))
    const [a, b] = [row.seats[after - 1], row.seats[after]]
    if (!a || !b || distance(a, b) >= usualStep.aisle) return row
    const along = heading(a, b)
    const crossing = plus(a, minus(b, a), sideOf(line, a) / (sideOf(line, a) - sideOf(line, b)))
    // Move the seats on each side to half an aisle's width from the line, so that the aisle has straight edges.
    const shiftOf = (seat: Point, side: number) =>
      side * Math.max(0, usualStep.aisle / 2 - distance(seat, crossing))
    const seats = row.seats.map((seat, n) =>
      placedAt(seat, plus(seat, along, n < after ? shiftOf(a, -1) : shiftOf(b, 1))),
    )
    return { ...row, seats }
  })
  return withNewFixture(opened, { kind: 'aisle', label: '', points: line.map(cornerAt) })
}

const sideOf = ([from, to]: LineSegment, point: Point): number =>
  dot(minus(point, from), behind(minus(to, from)))

const separates = (line: LineSegment, [a, b]: LineSegment): boolean =>
  sideOf(line, a) < 0 !== sideOf(line, b) < 0

const crosses = (a: LineSegment, b: LineSegment): boolean => separates(a, b) && separates(b, a)
