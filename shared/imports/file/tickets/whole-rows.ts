import { joined } from '../../../base/folded'
import type { VenueArea, VenueTerms } from '../../venue-terms'
import { Rejection } from '../rejection'
import type { Row } from '../row'
import { labelKey, type SeatDescription } from './seats'

const namedRows =
  /^(?:(.*?),? )??(?:(?:whole|all of|ganze) )?(?:rows?|reihen?) (\p{L}{1,2}(?:(?: ?[-–,&+] ?| and | und | to )\p{L}{1,2})*)$/iu

/**
 * The seats in a cell such as `Stalls Rows G-H`, or undefined for any other cell.
 * @throws Rejection unless there is one ticket per seat, or the cell is just a request for one row
 */
export function wholeRowsIn(
  row: Row<'tickets'>,
  areas: readonly VenueArea[],
  venue: VenueTerms,
): SeatDescription[] | undefined {
  const [inSeat = '', label] = [row.all('seat').at(-1), row.text('row')]
  const cell = label && /^(all|whole row|alle|)$/i.test(inSeat) ? `Row ${label}` : inSeat
  const [, section = row.text('area'), labels] = namedRows.exec(cell) ?? []
  if (!labels || /\b(seats?|platz) \d/i.test(cell)) return undefined
  const inEach = areas
    .filter(({ name }) => !section || joined(name) === joined(section))
    .map(({ name, sectionId = '' }) => {
      const rows = venue.sections[sectionId] ?? []
      const ranges = labels
        .split(/ ?[,&+] ?| and | und /)
        .map(range =>
          range
            .split(/ ?[-–] ?| to /)
            .map(end => rows.findIndex(row => labelKey(row.label) === labelKey(end))),
        )
      return ranges.flat().includes(-1)
        ? []
        : ranges
            .flatMap(ends => rows.slice(Math.min(...ends), Math.max(...ends) + 1))
            .flatMap(row => row.seats.map(seat => ({ area: name, row: row.label, seat: seat.label })))
    })
  const [seats, other] = inEach.filter(seats => seats.length > 0)
  // A row label with an empty seat cell may just be a request.
  if (!inSeat && (other || row.tickets() !== seats?.length || !seats)) return undefined
  if (!seats || other) throw new Rejection('no-seat', cell)
  if (!row.tickets()) throw new Rejection('how-many', cell)
  // With fewer tickets than the row has seats, this is just a request for that row.
  if (
    Number(row.tickets()) < seats.length &&
    /^\p{L}{1,2}$/u.test(labels) &&
    !/whole|all of|ganze/i.test(inSeat)
  )
    return undefined
  if (row.tickets() !== seats.length) throw new Rejection('unclear-seats', cell)
  return seats
}
