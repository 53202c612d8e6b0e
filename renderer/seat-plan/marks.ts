import { distance, type Point } from '#shared/halls/seating-blocks'
import type { Seat } from '#shared/halls/venue'

/** The attributes that a manager has set on a seat. */
export type SeatMarks = Readonly<Pick<Seat, 'door' | 'viewNote' | 'grade' | 'insteadOf' | 'heldFor'>>

export const noMarks: SeatMarks = {}

/** A deduplicated list of marks. Its first entry is `noMarks`. */
export function createMarkList() {
  const all = [noMarks]
  const known = new Map<string, number>()
  function indexOf({ door, viewNote, grade, insteadOf, heldFor }: Seat): number {
    if (!(door || viewNote || grade || insteadOf || heldFor)) return 0
    const text = JSON.stringify({ door, viewNote, grade, insteadOf, heldFor })
    const index = known.get(text) ?? all.push(JSON.parse(text)) - 1
    known.set(text, index)
    return index
  }
  return { all, indexOf }
}

/** Seats closer than this would overlap. In seat widths, like `badgeAhead`. */
const coveredBelow = 0.8
const badgeAhead = 0.55

/** Where to draw a wheelchair space that overlaps one of the seats that it replaces in `row`. Undefined for other seats. */
export function badgeOf(seat: Seat, row: readonly Seat[], turn: number): Point | undefined {
  const { insteadOf, x, y } = seat
  if (!insteadOf) return undefined
  const covers = row.some(other => insteadOf.includes(other.slot) && distance(other, seat) < coveredBelow)
  return covers ? { x: x + Math.sin(turn) * badgeAhead, y: y - Math.cos(turn) * badgeAhead } : undefined
}
