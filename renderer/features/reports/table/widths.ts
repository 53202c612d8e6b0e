import type { TableColumn } from '#shared/reports/reports'
import { booksText } from '../../../ui/text/later'
import { type ReportRow, sumOf } from '../rules/table'
import { type Telling, valueText } from '../rules/value-text'

/** The widths of a letter, a digit and a cell's padding, in pixels. */
const letter = 7
const figure = 7.5
const around = 30

/** The widths of fixed-length columns, in pixels. */
const fixed = { share: 140, day: 140, instant: 176, weekday: 96, hour: 96 }
/** Texts that are never long. */
const shortTexts: Record<string, number | undefined> = {
  type: 108,
  area: 152,
  heldFor: 132,
  price: 116,
  status: 92,
  terminal: 92,
  number: 128,
}

/** How wide a column is, in pixels; undefined for names, which share the room that is left. */
export function widthOf(column: TableColumn, rows: readonly ReportRow[], told: Telling): number | undefined {
  const { kind, key, heading } = column
  if (kind === 'text') return shortTexts[key]
  if (kind !== 'count' && kind !== 'money') return fixed[kind]
  // No figure of a column is longer than their sum.
  const longest = valueText(sumOf(rows, column), kind, told).length
  return Math.round(Math.max(booksText.headings[heading].length * letter, longest * figure) + around)
}

/** The least that a column of names needs. The first one names the row. */
export const nameWidth = (place: number) => (place === 0 ? 140 : 84)
