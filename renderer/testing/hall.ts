import type { InventoryArea } from '#shared/events/contract'
import type { Section, Stage } from '#shared/halls/venue'

interface HallSection {
  sectionId: string
  /** The number of seats in each row, starting nearest the stage. */
  rows: readonly number[]
  /** The position of the first seat in the first row. */
  at: readonly [x: number, y: number]
  zone?: string
}

/** A section on a unit grid, with rows `A`, `B`…, seats `1`, `2`… and consecutively numbered slots. */
export function hallSection({ sectionId, rows, at: [x, y], zone = 'A' }: HallSection): Section {
  let slot = 0
  return {
    venueId: 'venue',
    sectionId,
    version: 1,
    name: sectionId,
    rows: rows.map((count, line) => ({
      label: String.fromCharCode(65 + line),
      seats: Array.from({ length: count }, (_, place) => ({
        slot: slot++,
        label: String(place + 1),
        x: x + place,
        y: y + line,
        zone,
        kind: 'seat' as const,
      })),
    })),
  }
}

/** Converts `section` to an inventory area, including slot occupancy (for `states`, see shared/selling/occupancy). */
export function hallArea(section: Section, states?: string): InventoryArea & { section: Section } {
  const capacity = section.rows.reduce((sum, row) => sum + row.seats.length, 0)
  return {
    area: {
      kind: 'seated',
      eventId: 'event',
      areaId: section.sectionId,
      name: section.name,
      venueId: section.venueId,
      sectionId: section.sectionId,
      sectionVersion: section.version,
      capacity,
    },
    section,
    sectionJson: JSON.stringify(section),
    states: states ?? '.'.repeat(capacity),
    holders: {},
  }
}

export const hallStage: Stage = {
  stageId: 'stage',
  label: 'Stage',
  points: [
    [0, -4],
    [4, -4],
    [4, -2],
    [0, -2],
  ],
}
