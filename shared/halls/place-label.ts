/** The placeholder for seats that have no row, as in a box. Screens and printed documents omit it. */
export const noRow = '–'

/** The maximum number of seats in a box, so that `Stalls: 300 seats` is not mistaken for a box. */
export const boxSeatsAtMost = 40

/** A seat's label as stored in orders. It is always in English; screens and printed documents parse and translate it. */
export const seatLabel = (row: string, seat: string): string => `Row ${row}, seat ${seat}`

/** Row and seat of a stored label; undefined for a standing place. */
export function seatOf(placeLabel: string): { row: string; seat: string } | undefined {
  const [, row, seat] = /^Row (.+), seat (.+)$/s.exec(placeLabel) ?? []
  return row !== undefined && seat !== undefined ? { row, seat } : undefined
}

/** Sorts place labels so that seat 9 comes before seat 10. */
export const byLabel = new Intl.Collator('en', { numeric: true }).compare

/** The labels of some seats, by area and then by row. A standing area has no rows. */
export function seatsByArea(places: readonly { areaName: string; placeLabel: string }[]) {
  const areas = new Map<string, Map<string, string[]>>()
  for (const { areaName, placeLabel } of places) {
    const rows = areas.get(areaName) ?? new Map<string, string[]>()
    areas.set(areaName, rows)
    const seat = seatOf(placeLabel)
    if (seat) rows.set(seat.row, [...(rows.get(seat.row) ?? []), seat.seat])
  }
  return areas
}
