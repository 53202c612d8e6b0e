import type { Seat } from './venue'

/** A point on the plan, in seat widths. */
export interface Point {
  x: number
  y: number
}

export function distance(a: Point, b: Point): number {
  // Several times faster than `Math.hypot`, which guards against extreme values that never occur in a plan.
  return Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2)
}

export function extent(values: readonly number[]): {
  low: number
  high: number
  middle: number
  length: number
} {
  let [low, high] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY]
  for (const value of values) {
    low = Math.min(low, value)
    high = Math.max(high, value)
  }
  return { low, high, middle: (low + high) / 2, length: high - low }
}

/** If two seats are closer than this many seat widths, no other seat fits between them. */
const touchingBelow = 1.4

/** Sorts a row's seats by repeatedly adding the seat nearest to either end. This works for any numbering and any shape of row. */
export function inOrder(seats: readonly Seat[]): Seat[] {
  const runsSideways = extent(seats.map(seat => seat.x)).length >= extent(seats.map(seat => seat.y)).length
  const along = (a: Seat, b: Seat) => (runsSideways ? a.x - b.x : a.y - b.y) || a.slot - b.slot
  const rest = seats.toSorted(along)
  // Most rows are straight enough for this order to be right already.
  if (stepsOf(rest).every(step => step < touchingBelow)) return rest
  const row = rest.splice(0, 1)
  for (
    let [first] = row, last = first;
    first && last && rest.length > 0;
    [first, last] = [row[0], row.at(-1)]
  ) {
    const [before, behind] = [nearest(rest, first), nearest(rest, last)]
    if (before.away < behind.away) row.unshift(...rest.splice(before.at, 1))
    else row.push(...rest.splice(behind.at, 1))
  }
  return row
}

function nearest(seats: readonly Seat[], to: Point): { at: number; away: number } {
  let [at, away] = [0, Number.POSITIVE_INFINITY]
  seats.forEach((seat, n) => {
    const squared = (seat.x - to.x) ** 2 + (seat.y - to.y) ** 2
    if (squared >= away) return
    at = n
    away = squared
  })
  return { at, away }
}

/** The distances from each seat of an ordered row to the next. */
export const stepsOf = (seats: readonly Seat[]): number[] =>
  seats.slice(1).map((seat, n) => distance(seats[n] ?? seat, seat))
