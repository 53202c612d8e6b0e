import { byLabel, seatsByArea } from '#shared/halls/place-label'
import type { TicketLine } from '#shared/orders/order'
import type { DocumentVenue } from './venue'
import { wordingOf } from './wording'

/** Formats the places of some tickets: `Stalls, row F: 9, 10 · row G: 1`, or the name of a standing area. */
export function whereabouts(
  lines: readonly Pick<TicketLine, 'areaName' | 'placeLabel'>[],
  venue: DocumentVenue,
): string {
  const { text, named } = wordingOf(venue)
  return [...seatsByArea(lines)]
    .map(([areaName, rows]) => {
      const told = [...rows].map(([row, seats]) => text.rowSeats(row, seats.toSorted(byLabel).join(', ')))
      return told.length > 0 ? `${named(areaName)}, ${told.join(' · ')}` : named(areaName)
    })
    .join(' · ')
}
