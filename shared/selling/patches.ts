import { distance } from '../halls/row-order'
import type { Seat } from '../halls/venue'
import { type SeatSpan, seatsOf } from './free-seats'

/** The maximum distance, in pitches, between neighbouring seats (beside, in front or behind). An aisle is wider. */
const neighboursWithin = 1.9

/** Maps each span to the spans that have a seat beside, in front of or behind one of its seats. */
export type Neighbours<S> = ReadonlyMap<S, readonly S[]>

export function neighboursOf<S extends SeatSpan>(spans: readonly S[]): Neighbours<S> {
  const neighbours = new Map(spans.map(span => [span, [] as S[]]))
  const fromFront = spans.map(boxOf).sort((a, b) => a.top - b.top)
  for (const [n, one] of fromFront.entries())
    for (let m = n + 1; m < fromFront.length; m++) {
      const other = fromFront[m]
      if (!other || other.top > one.bottom + one.reach) break
      if (!areClose(one, other)) continue
      neighbours.get(one.span)?.push(other.span)
      neighbours.get(other.span)?.push(one.span)
    }
  return neighbours
}

/** Groups spans into patches. A patch covers consecutive rows with no aisle, so people can talk over their shoulders. */
export function patchesOf<S>(neighbours: Neighbours<S>): S[][] {
  const patches: S[][] = []
  const seen = new Set<S>()
  for (const span of neighbours.keys()) {
    if (seen.has(span)) continue
    seen.add(span)
    const patch = [span]
    // The loop also visits the spans that it appends.
    for (const own of patch)
      for (const next of neighbours.get(own) ?? []) {
        if (seen.has(next)) continue
        seen.add(next)
        patch.push(next)
      }
    patches.push(patch)
  }
  return patches
}

interface SpanBounds<S extends SeatSpan> {
  span: S
  seats: readonly Seat[]
  /** The maximum distance to a neighbour, in seat widths. */
  reach: number
  left: number
  right: number
  top: number
  bottom: number
}

function boxOf<S extends SeatSpan>(span: S): SpanBounds<S> {
  const seats = seatsOf(span)
  const box = {
    left: Number.POSITIVE_INFINITY,
    right: Number.NEGATIVE_INFINITY,
    top: Number.POSITIVE_INFINITY,
    bottom: Number.NEGATIVE_INFINITY,
  }
  for (const { x, y } of seats) {
    box.left = Math.min(box.left, x)
    box.right = Math.max(box.right, x)
    box.top = Math.min(box.top, y)
    box.bottom = Math.max(box.bottom, y)
  }
  return { span, seats, reach: neighboursWithin * span.of.block.pitch, ...box }
}

function areClose(one: SpanBounds<SeatSpan>, other: SpanBounds<SeatSpan>): boolean {
  return (
    one.span.of.areaId === other.span.of.areaId &&
    other.left <= one.right + one.reach &&
    one.left <= other.right + one.reach &&
    one.seats.some(a => other.seats.some(b => distance(a, b) <= one.reach))
  )
}
