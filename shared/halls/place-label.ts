/** Every seat is stored in a row. This is the row of seats that have none, as in a box; screens and papers leave it out. */
export const noRow = '–'

/** `Stalls: 300 seats` is no box. */
export const boxSeatsAtMost = 40

/** A seat's label as orders store it. It is always English; screens and papers take it apart and translate it. */
export const seatLabel = (row: string, seat: string): string => `Row ${row}, seat ${seat}`

/** Row and seat of a stored label; undefined for a standing place. */
export function seatOf(placeLabel: string): { row: string; seat: string } | undefined {
  const [, row, seat] = /^Row (.+), seat (.+)$/s.exec(placeLabel) ?? []
  return row !== undefined && seat !== undefined ? { row, seat } : undefined
}

/** Sorts places' labels, so that seat 9 comes before seat 10. */
export const byLabel = new Intl.Collator('en', { numeric: true }).compare
