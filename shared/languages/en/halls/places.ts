import { count, isOne } from '../format'

/** Where a seat is, in words. */
export const placeText = {
  row: (section: string, row: string) => `${section}, row ${row}`,
  seat: (section: string, row: string, label: string) => `${section}, row ${row}, seat ${label}`,
  inRow: (row: string, labels: string, n: number) => `Row ${row}, ${isOne(n) ? 'seat' : 'seats'} ${labels}`,
  andMore: (named: string, more: number) => `${named} and ${count(more)} more`,
}

/** The strings that all seat maps share. */
export const zoomText = {
  in: 'Zoom in',
  out: 'Zoom out',
  wholeHouse: 'Whole house',
}
