import { type Numbering, rowLabels, seatLabels } from '../numbering'
import { distance } from '../seating-blocks'
import { nameOfColour } from './colours'
import type { DraftSeat } from './draft'
import { pairsOf } from './geometry'
import type { PlanAnswerTo, Reading } from './reading'
import { colourIn } from './words'

/* Drawings show seat positions, but often no labels. */

type RowToLabel = readonly DraftSeat[]

/** Labels each section's rows, which must be ordered from front to back. */
export function letterRows(sections: readonly (readonly RowToLabel[])[], reading: Reading): void {
  const names = sections.flatMap(rows => rows.map(([seat]) => seat?.section ?? ''))
  const answer = reading.ask('lettering', names)
  const without = answer === 'without-i-o' ? ['I', 'O'] : []
  for (const rows of sections) {
    const labels = rowLabels(answer === 'numbers' ? '1' : 'A', rows.length, { without })
    for (const [n, row] of rows.entries()) for (const seat of row) seat.row = labels[n] ?? ''
  }
}

const numberings: Record<PlanAnswerTo<'numbering'>, Numbering> = {
  'from-left': { scheme: 'consecutive' },
  'from-right': { scheme: 'consecutive', isFromRight: true },
  'odd-left': { scheme: 'odd-left' },
  'odd-right': { scheme: 'odd-right' },
}

/** Labels each row's seats. The seats must be ordered from left to right and spaced `pitch` apart. */
export function numberSeats(rows: readonly RowToLabel[], pitch: number, reading: Reading): void {
  const names = rows.flatMap(([seat]) => (seat ? reading.rowName(seat) : []))
  const numbering = numberings[reading.ask('numbering', names)]
  for (const row of rows) {
    const aisles = pairsOf(row).flatMap(([a, b], n) => (distance(a, b) > 1.5 * pitch ? n + 1 : []))
    const blocks = pairsOf([0, ...aisles, row.length]).map(([from, to]) => to - from)
    const labels = seatLabels(blocks, numbering)
    for (const [n, seat] of row.entries()) seat.label = labels[n] ?? ''
  }
}

/** If a drawing has more colours than this, they are treated as decoration. */
const coloursAtMost = 20

/**
 * If seats have several colours, creates a zone for each colour.
 * @param key the drawing's colour legend
 * @returns the new zones
 */
export function zonesByColour(
  fills: ReadonlyMap<DraftSeat, string | undefined>,
  reading: Reading,
  key?: ReadonlyMap<string | undefined, string>,
) {
  const colours = [...new Set(fills.values())]
  if ((colours.length < 2 && !key?.size) || colours.length > coloursAtMost) return undefined
  const zones = colours.map((fill, n) => ({
    name: key?.get(fill) ?? `${reading.names.category} ${n + 1}`,
    colour: colourIn(fill),
  }))
  const names = zones.map(({ name, colour }, n) => {
    const called = nameOfColour(colour ?? colours[n])
    return called ? `${reading.names.colours[called]}: ${name}` : name
  })
  if (reading.ask('colours', names) === 'ignore') return undefined
  for (const [seat, fill] of fills) seat.zone = zones[colours.indexOf(fill)]?.name
  return zones
}
