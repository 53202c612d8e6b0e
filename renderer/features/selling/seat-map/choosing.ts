import { numbersInWords } from '../../../sale/rules/bill'
import { type Camera, toPlan } from '../../../seat-map/camera'
import type { GridIndex } from '../../../seat-map/grid-index'
import { look } from '../../../seat-map/occupancy/looks'
import type { Frame } from '../../../seat-map/use-gestures'
import { labelOf, rowOf, type SeatPlan } from '../../../seat-plan/plan'
import { mapText } from '../../../ui/text'

/** A multi-seat selection, split into seats to request and seats that are unavailable. */
export interface ChosenSeats {
  free: readonly number[]
  /** Seats that are neither available nor already in this basket. */
  notFree: readonly number[]
}

const own: readonly (number | undefined)[] = [look.ours, look.asked]

/** Sorts `seats` by row and splits them into available and unavailable. */
export function chosenOf(seats: Iterable<number>, looks: Uint8Array): ChosenSeats {
  const free: number[] = []
  const notFree: number[] = []
  for (const index of [...seats].sort((a, b) => a - b)) {
    if (looks[index] === look.free) free.push(index)
    else if (!own.includes(looks[index])) notFree.push(index)
  }
  return { free, notFree }
}

/** The seats whose centres lie within a rectangle in window coordinates. */
export function seatsInFrame(grid: GridIndex, camera: Camera, { left, top, width, height }: Frame): number[] {
  const from = toPlan(camera, left, top)
  const to = toPlan(camera, left + width, top + height)
  return seatsInBox(grid, from, to)
}

/** All the seats between two seats: along the row if both are in the same row, otherwise in the rectangle that they span. */
export function seatsBetween(plan: SeatPlan, grid: GridIndex, from: number, to: number): number[] {
  if (plan.row[from] === plan.row[to]) {
    const first = Math.min(from, to)
    return Array.from({ length: Math.abs(to - from) + 1 }, (_, n) => first + n)
  }
  const at = (index: number) => ({ x: plan.x[index] ?? 0, y: plan.y[index] ?? 0 })
  return seatsInBox(grid, at(from), at(to), plan.pitch / 2)
}

interface MapPoint {
  x: number
  y: number
}

function seatsInBox(grid: GridIndex, a: MapPoint, b: MapPoint, more = 0): number[] {
  const seats: number[] = []
  grid.within(
    {
      left: Math.min(a.x, b.x) - more,
      right: Math.max(a.x, b.x) + more,
      top: Math.min(a.y, b.y) - more,
      bottom: Math.max(a.y, b.y) + more,
    },
    index => seats.push(index),
  )
  return seats
}

/** Lists seats by row, as ranges: `row F, 9–11, 14; row G, 2`. Lists at most `mostRows` rows. */
export function seatsInWords(plan: SeatPlan, seats: readonly number[], mostRows = 3): string {
  const rows = new Map<number, number[]>()
  for (const index of seats) {
    const row = plan.row[index] ?? 0
    const known = rows.get(row)
    if (known) known.push(index)
    else rows.set(row, [index])
  }
  const named = [...rows.values()].slice(0, mostRows)
  const more = seats.length - named.reduce((sum, row) => sum + row.length, 0)
  const words = named.map(row => mapText.rowSeats(rowOf(plan, row[0] ?? 0).label, runs(plan, row)))
  return [...words, ...(more > 0 ? [mapText.andMore(more)] : [])].join('; ')
}

/** Joins adjacent seats into runs. A consecutively numbered run is written as a range. */
function runs(plan: SeatPlan, seats: readonly number[]): string {
  const found: number[][] = []
  for (const index of [...seats].sort((a, b) => a - b)) {
    const run = found.at(-1)
    if (run && run.at(-1) === index - 1) run.push(index)
    else found.push([index])
  }
  return found.map(run => numbersInWords(run.map(index => labelOf(plan, index)))).join(', ')
}
