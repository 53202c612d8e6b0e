import { blocksOf, distance, type Point } from '../halls/seating-blocks'
import type { EventSeat, EventSeating } from './seating'

/** Seats side by side, and a circle around them that lets a search skip them. */
export interface SeatStretch {
  seats: readonly EventSeat[]
  middle: Point
  radius: number
}

export function middleOf(seats: readonly EventSeat[]): Point {
  const middle = { x: 0, y: 0 }
  for (const { seat } of seats) {
    middle.x += seat.x / seats.length
    middle.y += seat.y / seats.length
  }
  return middle
}

/** No seat of the stretch is nearer to `point` than this. */
export const leastDistance = ({ middle, radius }: SeatStretch, point: Point): number =>
  distance(middle, point) - radius

/** The stretches of a venue. Where a wheelchair place can replace seats, there is one for either arrangement. */
export function stretchesIn(seating: EventSeating): SeatStretch[] {
  return seating.areas.flatMap(({ areaId, section }) => {
    const spares = section.rows.flatMap(row => row.seats.filter(seat => seat.insteadOf))
    const withSpares = blocksOf(section, undefined, spares).filter(block =>
      block.seats.some(one => one.insteadOf),
    )
    return [...blocksOf(section), ...withSpares].map(block => {
      const seats = block.seats.flatMap(({ slot }) => seating.at({ areaId, slot }) ?? [])
      const middle = middleOf(seats)
      return { seats, middle, radius: Math.max(...seats.map(({ seat }) => distance(seat, middle))) }
    })
  })
}
