import { runsBackwards } from '#shared/halls/edits/geometry'
import { distance } from '#shared/halls/seating-blocks'
import type { Seat, Section } from '#shared/halls/venue'

/** Whether the section comes from a hall's plan. If so, its seats are one unit wide and listed in physical order. */
export const isPlanned = (section: Omit<Section, 'rows'>): boolean => section.areaId !== undefined

/** A row's seats in physical order, starting at its left end. */
export function inRowOrder(section: Section, { seats, isTable }: Section['rows'][number]): readonly Seat[] {
  if (!isPlanned(section)) return fromLeft(seats)
  const [first, last] = [seats[0], seats.at(-1)]
  return !isTable && first && last && runsBackwards(first, last) ? seats.toReversed() : seats
}

/** Sorts a row's seats from left to right, or from top to bottom if it is vertical, as at the side of a round auditorium. */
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

/** A row's direction in radians: the principal axis of its seats' positions. */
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

/** If one neighbour is this many times further away than the other, the more distant one is across an aisle or around a corner. */
const beyondFrom = 1.6

/**
 * A seat is aligned with the line between its two neighbours, so a curved row needs no stored angles. Around a table, the
 * first and last seats are neighbours.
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
