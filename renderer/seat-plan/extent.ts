import type { BoundingBox, Corners } from '#shared/halls/edits/geometry'
import type { Seat } from '#shared/halls/venue'

interface SeatCoordinates {
  x: Float32Array
  y: Float32Array
}

/** The minimum pitch for a hall's plan, so that two seats placed too close together do not shrink all the others. */
const leastPitch = 0.7
/** The space to leave for a section's name if a plan has seats at the very top. */
const nameRoom = 2

/** The box around all seat centres and `shapes`. */
export function boundsOf(
  { x, y }: SeatCoordinates,
  shapes: readonly { points: Corners }[],
  hasNameRoom: boolean,
): BoundingBox {
  const corners = shapes.flatMap(shape => shape.points)
  const [left, right] = ends(
    x,
    Float32Array.from(corners, ([own]) => own),
  )
  const [top, bottom] = ends(
    y,
    Float32Array.from(corners, ([, own]) => own),
  )
  if (left > right) return { left: 0, top: 0, right: 0, bottom: 0 }
  return { left, top: hasNameRoom ? Math.min(top, ends(y)[0] - nameRoom) : top, right, bottom }
}

/** The minimum and maximum of all `values`. Avoids `Math.min`, which is ten times slower on this many values. */
function ends(...values: Float32Array[]): [least: number, most: number] {
  let [least, most] = [Infinity, -Infinity]
  for (const some of values) {
    for (const value of some) {
      if (value < least) least = value
      if (value > most) most = value
    }
  }
  return [least, most]
}

/** The smallest distance between adjacent seats in a row, so that no two seats overlap. */
export function pitchOf(rows: readonly (readonly Seat[])[], isOneWide: boolean): number {
  let squared = Infinity
  for (const seats of rows) {
    let before: Seat | undefined
    for (const seat of seats) {
      if (seat.insteadOf) continue
      const own = before ? (seat.x - before.x) ** 2 + (seat.y - before.y) ** 2 : 0
      if (own > 0 && own < squared) squared = own
      before = seat
    }
  }
  const step = squared < Infinity ? Math.sqrt(squared) : 1
  return isOneWide ? Math.min(1, Math.max(leastPitch, step)) : step
}
