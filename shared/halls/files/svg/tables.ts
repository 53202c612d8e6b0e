import { distance, type Point } from '../../seating-blocks'
import { type DraftSeat, groupsOf } from '../draft'
import { Nearby, pairsOf } from '../geometry'
import { type SvgShape, sizeOf } from './shapes'

export interface TableWithSeats {
  table: SvgShape
  around: DraftSeat[]
}

/** Finds the large circles that have seats around them, and marks these seats. @param size the width of a seat */
export function tablesOf(
  larger: readonly SvgShape[],
  seats: readonly DraftSeat[],
  size: number,
): TableWithSeats[] {
  const nearby = new Nearby(6 * size, larger)
  const tableOf = (seat: DraftSeat) =>
    nearby
      .around(seat)
      .filter(table => Math.abs(distance(seat, table) - sizeOf(table) / 2 - 0.75 * size) < 0.75 * size)
      .sort((a, b) => distance(seat, a) - distance(seat, b))[0]
  return groupsOf(seats, tableOf).flatMap(around => {
    const table = tableOf(around[0])
    if (!table || around.length < 2) return []
    for (const seat of around) seat.isAtTable = true
    return { table, around }
  })
}

/** Tables are numbered from the front and from the left. Their seats are numbered clockwise, from the top or from a gap. */
export function numberTables(tables: readonly TableWithSeats[], back: Point, size: number): DraftSeat[] {
  const depthOf = ({ table }: TableWithSeats) => table.x * back.x + table.y * back.y
  const inOrder = tables.toSorted((a, b) =>
    Math.abs(depthOf(a) - depthOf(b)) > size ? depthOf(a) - depthOf(b) : a.table.x - b.table.x,
  )
  return inOrder.flatMap(({ table, around }, n) => {
    const angleOf = ({ x, y }: Point) =>
      (Math.atan2(x - table.x, table.y - y) + 2 * Math.PI + 0.01) % (2 * Math.PI)
    const clockwise = around.toSorted((a, b) => angleOf(a) - angleOf(b))
    const opening = pairsOf(clockwise).findIndex(([a, b]) => distance(a, b) > 3 * size) + 1
    return [...clockwise.slice(opening), ...clockwise.slice(0, opening)].map((seat, at) =>
      Object.assign(seat, { row: `${n + 1}`, label: `${at + 1}` }),
    )
  })
}
