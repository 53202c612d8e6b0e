/** The places of one row. A place that is not a numbered seat becomes a row without seats. */
export interface RowSeats {
  row: string
  seats: string[]
}

/** `Row M, seat 3` and `Row M, seat 4` as one row with two seats, in the order in which they come. */
export function rowsOf(placeLabels: readonly string[]): RowSeats[] {
  const rows = new Map<string, RowSeats>()
  for (const label of placeLabels) {
    const [, row = label, seat] = /^(.+), seat (\S+)$/.exec(label) ?? []
    const known = rows.get(row) ?? { row, seats: [] }
    rows.set(row, known)
    if (seat !== undefined) known.seats.push(seat)
  }
  return [...rows.values()]
}

/** Writes 3, 4, 5 and 8 as `3–5, 8`. */
export function inRuns(seats: readonly string[]): string {
  const runs: string[][] = []
  for (const seat of seats) {
    const run = runs.at(-1)
    if (run && Number(seat) === Number(run.at(-1)) + 1) run.push(seat)
    else runs.push([seat])
  }
  return runs.map(run => (run.length > 2 ? `${run[0]}–${run.at(-1)}` : run.join(', '))).join(', ')
}
