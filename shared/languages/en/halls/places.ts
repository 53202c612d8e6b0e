import { noRow } from '../../../halls/place-label'
import { count, isOne } from '../format'

const rowIn = (section: string, row: string) => (row === noRow ? section : `${section}, row ${row}`)

/** Describes a seat's location. */
export const placeText = {
  row: rowIn,
  seat: (section: string, row: string, label: string) => `${rowIn(section, row)}, seat ${label}`,
  inRow: (row: string, labels: string, n: number) =>
    row === noRow
      ? `${isOne(n) ? 'Seat' : 'Seats'} ${labels}`
      : `Row ${row}, ${isOne(n) ? 'seat' : 'seats'} ${labels}`,
  andMore: (named: string, more: number) => `${named} and ${count(more)} more`,
}

/** Text shared by all seating plans. */
export const zoomText = {
  in: 'Zoom in',
  out: 'Zoom out',
  wholeHouse: 'Whole plan',
}
