import type { Seat, Section } from '../halls/venue'
import type { SeatedPart } from '../selling/free-seats'

/**
 * Builds a hall from one string per row. `.` is available, `x` is taken, `w` is an available wheelchair space, `c` is the
 * companion seat that follows it, and a blank is an aisle. Slots are numbered across all rows.
 */
export function drawnHall(...rows: string[]): SeatedPart {
  const taken = new Set<number>()
  let slot = 0
  const section: Section = {
    venueId: 'v',
    sectionId: 'hall',
    version: 1,
    name: 'Hall',
    rows: rows.map((row, y) => ({
      label: String.fromCharCode(65 + y),
      seats: [...row].flatMap((sign, x): Seat[] => {
        if (sign === ' ') return []
        if (sign === 'x') taken.add(slot)
        const seat = { slot: slot++, label: String(x + 1), x, y, zone: 'A' }
        if (sign === 'c') return [{ ...seat, kind: 'companion', companionOf: seat.slot - 1 }]
        return [{ ...seat, kind: sign === 'w' ? 'wheelchair' : 'seat' }]
      }),
    })),
  }
  return { areaId: 'hall', section, isFree: n => !taken.has(n) }
}
