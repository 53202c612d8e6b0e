import type { Seat, Section } from '../halls/venue'
import { type BestGroup, bestGroups, type SeatedPart } from '../selling/best-available'

/** A hall of `rows` rows with blocks of the given sizes, separated by aisles two seats wide. */
export function hall(
  rows: number,
  blocks: number[],
  change: (seat: Seat, row: number) => Partial<Seat> = () => ({}),
) {
  let slot = 0
  const section: Section = {
    venueId: 'house',
    sectionId: 'hall',
    version: 1,
    name: 'Hall',
    rows: Array.from({ length: rows }, (_, row) => {
      let x = 0
      const seats = blocks.flatMap(size => {
        const block = Array.from({ length: size }, (): Seat => {
          const seat = {
            slot: slot++,
            label: String(x + 1),
            x: x++,
            y: row,
            zone: 'A',
            kind: 'seat' as const,
          }
          return { ...seat, ...change(seat, row) }
        })
        x += 2
        return block
      })
      return { label: String(row + 1), seats }
    }),
  }
  return section
}

export const part = (section: Section, taken: ReadonlySet<number>, areaId = 'hall'): SeatedPart => ({
  areaId,
  section,
  isFree: slot => !taken.has(slot),
})
export const slotsOf = (group: BestGroup | undefined) => group?.seats.map(({ seat }) => seat.slot) ?? []
export const best = (section: Section, taken: Iterable<number>, count: number, wheelchairs = 0) =>
  bestGroups([part(section, new Set(taken))], { count, zones: ['A'], wheelchairs, most: 1 })[0]

export const isOrdinary = (seat: Seat) => seat.kind === 'seat' || seat.kind === 'restricted-view'
