import { type OfKind, withAccessIn } from '#shared/halls/access'
import { byLabel, seatOf } from '#shared/halls/place-label'
import { counterText, named, placeText } from '../../ui/text'

export const withAccess = (words: string, seats: readonly OfKind[]): string =>
  withAccessIn(counterText.seatKind, words, seats)

/** The places of one row. A place that is not a numbered seat becomes a row without seats. */
export interface RowSeats {
  row: string
  seats: string[]
}

/** Groups labels by row, preserving their order. `Row M, seat 3` and `Row M, seat 4` become one row with two seats. */
export function rowsOf(placeLabels: readonly string[]): RowSeats[] {
  const rows = new Map<string, RowSeats>()
  for (const label of placeLabels) {
    const { row = label, seat } = seatOf(label) ?? {}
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

/** `Row F, seats 9–11 and 3 more`, from the first few place labels and the total count. */
export function placesInWords(placeLabels: readonly string[], all: number): string {
  const rows = rowsOf(placeLabels).map(({ row, seats }) =>
    seats.length === 0 ? named(row) : placeText.inRow(row, inRuns(seats), seats.length),
  )
  return all > placeLabels.length
    ? placeText.andMore(rows.join('; '), all - placeLabels.length)
    : rows.join('; ')
}

/** `Stalls left, Row K, seats 1, 2; Floor`. Includes the section, since two sections may use the same row label. */
export function placesBySection(
  places: readonly { areaName: string; placeLabel: string }[],
  most = places.length,
): string {
  const sorted = places.toSorted((one, other) => byLabel(one.placeLabel, other.placeLabel))
  // Use the full list if its text is no longer than the truncated text, as happens with a long range of seats.
  const [all, some] = [sectionsInWords(sorted, sorted.length), sectionsInWords(sorted, most)]
  return all.length <= some.length ? all : some
}

function sectionsInWords(places: readonly { areaName: string; placeLabel: string }[], most: number): string {
  const shown = places.slice(0, most)
  const inArea = (area: string) => {
    const labels = shown
      .filter(line => line.areaName === area && line.placeLabel !== area)
      .map(line => line.placeLabel)
    return [named(area), placesInWords(labels, labels.length)].filter(Boolean).join(', ')
  }
  const said = [...new Set(shown.map(line => line.areaName))].map(inArea).join('; ')
  const more = places.slice(most).filter(place => place.placeLabel !== place.areaName).length
  return more > 0 ? placeText.andMore(said, more) : said
}
