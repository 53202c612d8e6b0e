import { isSoldBy } from '#shared/events/sold-by'
import { isForAnybody } from '#shared/halls/seating-blocks'
import type { Seat, Section } from '#shared/halls/venue'
import { slotState } from '#shared/selling/occupancy'
import { shownState } from './shown-slots'
import type { EventInventory } from './state'

const bySection = new WeakMap<Section, Seat[]>()

function accessSeats(section: Section): Seat[] {
  const seats =
    bySection.get(section) ?? section.rows.flatMap(row => row.seats.filter(seat => !isForAnybody(seat.kind)))
  bySection.set(section, seats)
  return seats
}

/** Whether the `left` remaining places of an event are all wheelchair places and companion seats. */
export function isOnlyAccessLeft({ areas, ticketTypes }: EventInventory, left: number): boolean {
  let all = 0
  for (const { section } of areas.values()) all += section ? accessSeats(section).length : 0
  if (left === 0 || left > all) return false
  const types = [...ticketTypes.values()]
  const free = [...areas.values()].flatMap(kept =>
    (kept.section ? accessSeats(kept.section) : []).filter(
      ({ slot, zone }) =>
        shownState(kept, slot) === slotState.free &&
        types.some(({ value }) => kept.area && isSoldBy(value, { area: kept.area.value, zone })),
    ),
  )
  return free.length >= left
}
