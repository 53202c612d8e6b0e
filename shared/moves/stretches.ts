import { blocksOf, distance, type Point } from '../halls/seating-blocks'
import type { EventSeat, EventSeating } from './seating'

/** A run of adjacent seats, with a bounding circle that lets a search skip it. */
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

/** A lower bound on the distance from `point` to any seat in the stretch. */
export const leastDistance = ({ middle, radius }: SeatStretch, point: Point): number =>
  distance(middle, point) - radius

/** All stretches in the auditorium. Where a wheelchair space can replace seats, there is one stretch for each arrangement. */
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
