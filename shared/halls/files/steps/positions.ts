import { coordinate } from '../../coordinate'
import { distance, type Point } from '../../seating-blocks'
import { type DraftSeat, groupsOf, type PlanDraft, rowsOf, sectionsOf } from '../draft'
import { boxOf, type DraftBounds, medianOf, move, Nearby, pairsOf } from '../geometry'
import type { Reading } from '../reading'
import { leaveOut } from './labels'

/** Two seats overlap if they are closer than this many seat widths. */
const spot = 0.45
const sectionGap = 4

/** Some programs write the same position for every seat. */
export function hasPositions({ units, seats }: PlanDraft): boolean {
  if (units !== 'own') return units === 'seats'
  return (
    groupsOf(seats, ({ section, x, y }) => `${section} ${x} ${y}`).length > seats.length / 2 ||
    seats.length < 3
  )
}

/** Sorts each row by position, and scales the drawing so that neighbours are 1 apart. */
export function toSeatWidths(draft: PlanDraft): void {
  const rows = rowsOf(draft.seats).map(asTheyStand)
  draft.seats = rows.flat()
  const stepsOf = (lines: readonly (readonly Point[])[]) =>
    medianOf(lines.flatMap(line => pairsOf(line).map(pair => distance(...pair))).filter(step => step > 0))
  const points = [...draft.seats, ...[...draft.fixtures, ...draft.standing].flatMap(one => one.points)]
  const inRows = rows.filter(([seat]) => !seat?.isAtTable)
  // If no row has two seats, fall back to the row spacing, and finally to the pretix seat spacing.
  const unit = stepsOf(inRows) ?? stepsOf(rows) ?? stepsOf([draft.seats]) ?? 25
  const [x = 0, y = 0] = (['x', 'y'] as const).map(axis => medianOf(draft.seats.map(seat => seat[axis])))
  for (const point of points) Object.assign(point, { x: (point.x - x) / unit, y: (point.y - y) / unit })
}

/** Keeps the file order for a curved row, unless that order zigzags (as `1, 2, 3` does if odd numbers are on the left). */
function asTheyStand(row: readonly DraftSeat[]): DraftSeat[] {
  const { left, top, right, bottom } = boxOf(row)
  const axis = right - left >= bottom - top ? 'x' : 'y'
  const sorted = row.toSorted((a, b) => a[axis] - b[axis])
  const lengthOf = (seats: readonly Point[]) =>
    pairsOf(seats).reduce((sum, pair) => sum + distance(...pair), 0)
  return row[0]?.isAtTable || lengthOf(row) < lengthOf(sorted) - 1e-6 ? [...row] : sorted
}

/** Rejects anything outside the bounds of a plan. */
export function rejectFarAway(draft: PlanDraft, reading: Reading): void {
  const fits = ({ x, y }: Point) => Math.max(Math.abs(x), Math.abs(y)) <= (coordinate.maxValue ?? 0)
  const kept = (isKept: boolean, name: string, line?: number) => {
    if (!isKept) reading.reject('far-away', name, line)
    return isKept
  }
  draft.seats = draft.seats.filter(seat => fits(seat) || kept(false, reading.seatName(seat), seat.line))
  draft.fixtures = draft.fixtures.filter(({ points, label }) => kept(points.every(fits), label))
  draft.standing = draft.standing.filter(({ points, name }) => kept(points.every(fits), name))
}

/** Pairs each seat with the earlier seat that it overlaps, if any. */
function collisionsOf(seats: readonly DraftSeat[]) {
  const taken = new Nearby<DraftSeat>(spot)
  return seats.flatMap(seat => {
    const [under] = taken.around(seat)
    if (!under) taken.add(seat)
    return under ? { seat, under } : []
  })
}

/** Moves overlapping sections to the right until they no longer overlap. */
export function partSections({ seats }: PlanDraft, reading: Reading): void {
  const across = collisionsOf(seats).filter(({ seat, under }) => seat.section !== under.section)
  const covering = groupsOf(across, ({ seat }) => seat.section).filter(group => group.length > 2)
  const names = new Set(covering.flat().flatMap(({ seat, under }) => [under.section, seat.section]))
  if (reading.ask('sections-overlap', [...names]) === 'keep' || names.size === 0) return
  const sections = sectionsOf(seats)
  const placed = sections.filter(([seat]) => !names.has(seat.section)).map(boxOf)
  const moving = sections.filter(([seat]) => names.has(seat.section))
  for (const section of moving.sort((a, b) => boxOf(a).left - boxOf(b).left)) {
    for (const other of placed.toSorted((a, b) => a.left - b.left)) {
      const box = boxOf(section)
      if (touch(box, other)) move(section, other.right + sectionGap - box.left, 0)
    }
    placed.push(boxOf(section))
  }
}

const touch = (a: DraftBounds, b: DraftBounds) =>
  a.left < b.right + 1 && b.left < a.right + 1 && a.top < b.bottom + 1 && b.top < a.bottom + 1

/** If two seats overlap, moves the later one to the nearest empty spot on its line. */
export function partSeats(draft: PlanDraft, reading: Reading): void {
  const covering = collisionsOf(draft.seats).map(({ seat }) => seat)
  const staysOverlapping = reading.questions.some(
    ({ id, answer }) => id === 'sections-overlap' && answer === 'keep',
  )
  const answer = reading.ask('same-spot', covering.map(reading.seatName), staysOverlapping ? 'keep' : 'apart')
  if (answer === 'once') leaveOut(draft, covering, reading)
  if (answer !== 'apart' || covering.length === 0) return
  const moved = new Set(covering)
  const staying = draft.seats.filter(seat => !moved.has(seat))
  const taken = new Nearby<Point>(0.9, staying)
  for (const pile of groupsOf(covering, ({ x, y }) => `${x} ${y}`)) {
    const { x, y } = pile[0]
    let tries = 0
    // One step to the right, one to the left, two to the right…
    const next = () => ({ x: x + Math.ceil(tries / 2) * (tries % 2 === 1 ? 1 : -1), y })
    for (const seat of pile) {
      while (taken.around(next()).length > 0) tries++
      taken.add(Object.assign(seat, next()))
    }
  }
}
