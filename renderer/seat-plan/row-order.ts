import { runsBackwards } from '#shared/halls/edits/geometry'
import { distance } from '#shared/halls/seating-blocks'
import type { Seat, Section } from '#shared/halls/venue'

/** Whether the section comes from a hall's plan. Then its seats are 1 wide, and are listed as they stand. */
export const isPlanned = (section: Omit<Section, 'rows'>): boolean => section.areaId !== undefined

/** A row's seats in the order in which they stand, beginning at its left end. */
export function inRowOrder(section: Section, { seats, isTable }: Section['rows'][number]): readonly Seat[] {
  if (!isPlanned(section)) return fromLeft(seats)
  const [first, last] = [seats[0], seats.at(-1)]
  return !isTable && first && last && runsBackwards(first, last) ? seats.toReversed() : seats
}

/** Sorts a row's seats from left to right; a vertical row, as at the side of a round venue, from top to bottom. */
function fromLeft(seats: readonly Seat[]): readonly Seat[] {
  const angle = directionOf(seats)
  const [across, down] = [Math.cos(angle), Math.sin(angle)]
  const along = (seat: Seat) => seat.x * across + seat.y * down
  const isSorted = seats.every((seat, place) => {
    const before = seats[place - 1]
    return !before || along(before) <= along(seat)
  })
  return isSorted ? seats : [...seats].sort((a, b) => along(a) - along(b))
}

/**
 * Which way a row goes, in radians: the axis its seats are spread along most (principal component of two coordinates).
 */
function directionOf(seats: readonly Seat[]): number {
  let [x, y] = [0, 0]
  for (const seat of seats) {
    x += seat.x / seats.length
    y += seat.y / seats.length
  }
  let [xx, yy, xy] = [0, 0, 0]
  for (const seat of seats) {
    xx += (seat.x - x) ** 2
    yy += (seat.y - y) ** 2
    xy += (seat.x - x) * (seat.y - y)
  }
  const axis = Math.atan2(2 * xy, xx - yy) / 2
  // Straight down and straight up are the same axis: choose down.
  return axis < 1e-6 - Math.PI / 2 ? axis + Math.PI : axis
}

/** A neighbour that is this many times further away than the other one stands beyond an aisle or a corner. */
const beyondFrom = 1.6

/**
 * A seat is turned like the line from its left neighbour to its right one: a curved row needs no angles of its own.
 * Around a table, the last seat is the first one's neighbour.
 */
export function turnAt(seats: readonly Seat[], place: number, isTable = false): number {
  const seat = seats[place]
  if (!seat) return 0
  const before = seats[place - 1] ?? (isTable ? seats.at(-1) : undefined) ?? seat
  const after = seats[place + 1] ?? (isTable ? seats[0] : undefined) ?? seat
  const [back, ahead] = [distance(before, seat), distance(seat, after)]
  const left = ahead > 0 && back > ahead * beyondFrom ? seat : before
  const right = back > 0 && ahead > back * beyondFrom ? seat : after
  return Math.atan2(right.y - left.y, right.x - left.x)
}
