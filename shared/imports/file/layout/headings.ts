import type { SheetLine } from '../../../files/sheet'
import type { ImportKind } from '../../entries'
import { currencyIn } from '../cells'
import { inCents } from '../column-looks'
import { fieldNamed, replacingField } from '../columns'
import { columnsOf, type Matched, withCells, withColumn } from './columns'

/* Information that a heading gives about its cells, other than their field. */

/** A non-empty cell under `New date` replaces the row's date. */
export function withNewValues(kind: ImportKind, table: Matched): Matched {
  const columns = table.match.flatMap((field, n) =>
    field && replacingField(kind, table.headings[n] ?? '') === field
      ? { n, all: columnsOf(table, field) }
      : [],
  )
  const replaced = (row: SheetLine) =>
    withCells(
      row,
      columns.flatMap(({ n, all }) => {
        const cell = row.cells[n]
        return cell ? all.map((heading, at) => [heading, at === 0 ? cell : ''] as const) : []
      }),
    )
  return columns.length > 0 ? { ...table, rows: table.rows.map(replaced) } : table
}

/** Amounts under `Price (€)` are in that currency. A title row keeps its single cell. */
export function withCurrency(table: Matched): Matched {
  const [currency] = columnsOf(table, 'price', 'total', 'paidSum', 'balance', 'value').flatMap(
    n => currencyIn(/[€£]|\b(EUR|GBP|USD|CHF)\b/.exec(table.headings[n] ?? '')?.[0] ?? '') ?? [],
  )
  return currency && !table.match.includes('currency')
    ? withColumn(table, 'currency', ({ cells }) => (cells.filter(Boolean).length > 1 ? currency : ''))
    : table
}

/** A database may store amounts in cents, and indicate this in the heading. */
export function withoutCents(table: Matched): Matched {
  const columns = table.match.flatMap((field, n) => (field && inCents.test(table.headings[n] ?? '') ? n : []))
  const converted = (row: SheetLine) =>
    withCells(
      row,
      columns.flatMap(n =>
        /^-?\d+$/.test(row.cells[n] ?? '') ? [[n, (Number(row.cells[n]) / 100).toFixed(2)] as const] : [],
      ),
    )
  return columns.length > 0 ? { ...table, rows: table.rows.map(converted) } : table
}

/** If the manager maps a column to the notes, its heading is included in each note. */
export function withNotesNamed(kind: ImportKind, table: Matched): Matched {
  const { headings } = table
  const columns = columnsOf(table, 'notes').filter(
    n => headings[n] && fieldNamed(kind, headings[n]) !== 'notes',
  )
  const named = (row: SheetLine) =>
    withCells(
      row,
      columns.filter(n => row.cells[n]).map(n => [n, `${headings[n]}: ${row.cells[n]}`] as const),
    )
  return columns.length > 0 ? { ...table, rows: table.rows.map(named) } : table
}
