import type { SheetLine } from '../../../files/sheet'
import type { ColumnMapping } from '../column-looks'
import type { ImportField } from '../fields'

/** A table with each column mapped to a field. */
export interface Matched {
  headings: readonly string[]
  match: ColumnMapping
  rows: readonly SheetLine[]
}

export const columnsOf = ({ match }: Matched, ...fields: ImportField[]): number[] =>
  match.flatMap((field, n) => (field && fields.includes(field) ? n : []))

/** A copy of a row with some cells replaced. */
export function withCells(
  { cells, ...line }: SheetLine,
  changed: Iterable<readonly [number, string]>,
): SheetLine {
  const next = [...cells]
  for (const [n, cell] of changed) next[n] = cell
  return { ...line, cells: Array.from(next, cell => cell ?? '') }
}

/** Adds the column at the front, so that a row with too many cells can still be detected. */
export const withColumn = (
  { headings, match, rows }: Matched,
  field: ImportField,
  cellOf: (row: SheetLine, n: number) => string,
  heading = '',
): Matched => ({
  headings: [heading, ...headings],
  match: [field, ...match],
  rows: rows.map((row, n) => ({ ...row, cells: [cellOf(row, n), ...row.cells] })),
})
