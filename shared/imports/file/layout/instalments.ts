import { amountText } from '../../../base/money'
import type { SheetLine } from '../../../files/sheet'
import { sum } from '../../../orders/worth'
import { currencyIn, minorIn } from '../cells'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'

/** Merges a booking that has one row per payment into its last row, with the total paid. */
export function withInstalmentsJoined(table: Matched, reading: Reading): Matched {
  const [orderAt = -1, paidAt = -1, totalAt = -1, priceAt = -1, countAt = -1, currencyAt = -1, soldAt = -1] =
    (['order', 'paidSum', 'total', 'price', 'quantity', 'currency', 'soldAt'] as const).map(
      field => columnsOf(table, field)[0],
    )
  if (orderAt < 0 || columnsOf(table, 'paidSum').length !== 1) return table
  const ofPayment = columnsOf(table, 'paidSum', 'paidBy', 'isPaid', 'soldAt', 'outstanding')
  const mayDiffer = [...ofPayment, ...columnsOf(table, 'status', 'notes')]
  const currencyOf = ({ cells }: SheetLine) =>
    currencyIn(cells[currencyAt] || (cells[paidAt] ?? '')) ?? reading.venue.currency
  const minorAt = (row: SheetLine, at: number) => minorIn(row.cells[at] ?? '', currencyOf(row))
  const bookings = new Map<string, [SheetLine, ...SheetLine[]]>()
  for (const row of table.rows.filter(({ cells }) => cells[orderAt])) {
    const key = JSON.stringify(table.match.map((field, n) => field && !mayDiffer.includes(n) && row.cells[n]))
    if (!bookings.get(key)?.push(row)) bookings.set(key, [row])
  }
  const joined = new Map<SheetLine, SheetLine[]>()
  for (const rows of bookings.values()) {
    const [first, ...more] = rows
    const last = more.at(-1)
    if (!last || !ofPayment.some(n => last.cells[n] !== first.cells[n])) continue
    const worth =
      minorAt(first, totalAt) ?? (minorAt(first, priceAt) ?? 0) * (Number(first.cells[countAt]) || 1)
    const paid = rows.map(row => minorAt(row, paidAt) ?? 0)
    if (paid.some(amount => amount <= 0) || sum(paid) > worth) continue
    const answers = more.map(row =>
      reading.ask('each-payment', `${row.cells[orderAt]}: ${row.cells[paidAt]}`),
    )
    if (answers[0] === 'tickets') continue
    const all = (n: number) => [...new Set(rows.flatMap(row => row.cells[n] || []))].join(', ')
    for (const row of more) joined.set(row, [])
    joined.set(first, [
      withCells({ ...first, cells: last.cells }, [
        [paidAt, `${amountText(sum(paid), currencyOf(first))} ${currencyOf(first)}`],
        ...columnsOf(table, 'paidBy', 'notes').map(n => [n, all(n)] as const),
        ...(soldAt < 0 ? [] : [[soldAt, first.cells[soldAt] ?? ''] as const]),
      ]),
    ])
  }
  return { ...table, rows: table.rows.flatMap(row => joined.get(row) ?? row) }
}
