import type { SheetLine } from '../../../files/sheet'
import { columnsOf, type Matched, withCells } from './columns'

/** A programme may list a performance once per price. None of them is its only price, so each row gets all the prices. */
export function withPricesTogether(table: Matched): Matched {
  const [at = -1] = columnsOf(table, 'price')
  const naming = columnsOf(table, 'name', 'production', 'start', 'time', 'location')
  const keyOf = ({ cells }: SheetLine) => JSON.stringify(naming.map(n => cells[n]))
  const prices = new Map<string, Set<string>>()
  for (const row of table.rows)
    if (row.cells[at])
      prices.set(keyOf(row), (prices.get(keyOf(row)) ?? new Set<string>()).add(row.cells[at]))
  const rows = table.rows.map(row => {
    const all = [...(prices.get(keyOf(row)) ?? [])]
    return all.length > 1 ? withCells(row, [[at, all.join(' – ')]]) : row
  })
  return { ...table, rows }
}
