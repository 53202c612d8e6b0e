import type { Line } from '../../../files/sheet'
import type { Match } from '../column-looks'
import type { Field } from '../fields'

/** A table with the field of each column. */
export interface Matched {
  headings: readonly string[]
  match: Match
  rows: readonly Line[]
}

export const columnsOf = ({ match }: Matched, ...fields: Field[]): number[] =>
  match.flatMap((field, n) => (field && fields.includes(field) ? n : []))

/** A row with other texts in some of its cells. */
export function withCells({ cells, ...line }: Line, changed: Iterable<readonly [number, string]>): Line {
  const next = [...cells]
  for (const [n, cell] of changed) next[n] = cell
  return { ...line, cells: Array.from(next, cell => cell ?? '') }
}

/** It comes first, so that a row with too many cells still has too many. */
export const withColumn = (
  { headings, match, rows }: Matched,
  field: Field,
  cellOf: (row: Line, n: number) => string,
  heading = '',
): Matched => ({
  headings: [heading, ...headings],
  match: [field, ...match],
  rows: rows.map((row, n) => ({ ...row, cells: [cellOf(row, n), ...row.cells] })),
})
