import type { Section } from '#shared/halls/venue'
import { countedAs } from '#shared/selling/availability'
import type { RowOf } from '../schema/column'
import type { zones } from '../schema/tables'

type ZoneRow = RowOf<typeof zones.columns>

/**
 * One row for each range of consecutive slots in the same price zone, so that even a stadium needs few rows. Access seats
 * have ranges of their own.
 */
export function zoneRows(section: Section, key: string): ZoneRow[] {
  const runs: ZoneRow[] = []
  const seats = section.rows.flatMap(row => row.seats).sort((one, other) => one.slot - other.slot)
  for (const seat of seats) {
    const { slot, zone } = seat
    const capacity = countedAs(seat) === 'spare' ? 0 : 1
    const isAccess = countedAs(seat) === 'access'
    const run = runs.at(-1)
    if (run?.zone === zone && run.is_access === isAccess && run.last_slot + 1 === slot)
      runs[runs.length - 1] = { ...run, last_slot: slot, capacity: run.capacity + capacity }
    else
      runs.push({ section_key: key, zone, first_slot: slot, last_slot: slot, capacity, is_access: isAccess })
  }
  return runs
}
