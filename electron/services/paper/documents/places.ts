import { byLabel, seatOf } from '#shared/halls/place-label'
import type { TicketLine } from '#shared/orders/order'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

/** Formats the places of some tickets: `Stalls, row F: 9, 10 · row G: 1`, or the name of a standing area. */
export function whereabouts(
  lines: readonly Pick<TicketLine, 'areaName' | 'placeLabel'>[],
  venue: DocumentVenue,
): string {
  const { text, named } = wordingOf(venue)
  const areas = new Map<string, Map<string, string[]>>()
  for (const { areaName, placeLabel } of lines) {
    const rows = areas.get(areaName) ?? new Map<string, string[]>()
    areas.set(areaName, rows)
    const seat = seatOf(placeLabel)
    if (seat) rows.set(seat.row, [...(rows.get(seat.row) ?? []), seat.seat])
  }
  return [...areas]
    .map(([areaName, rows]) => {
      const told = [...rows].map(([row, seats]) => text.rowSeats(row, seats.toSorted(byLabel).join(', ')))
      return told.length > 0 ? `${named(areaName)}, ${told.join(' · ')}` : named(areaName)
    })
    .join(' · ')
}
