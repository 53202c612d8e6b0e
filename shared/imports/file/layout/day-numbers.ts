import type { SheetLine } from '../../../files/sheet'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'

const [firstDayMs, dayMs] = [Date.parse('1899-12-30'), 86_400_000]

/** A spreadsheet may save a date as its serial number: `46752` is the last day of 2027. */
export function withoutDayNumbers(table: Matched, reading: Reading): Matched {
  const columns = columnsOf(table, 'start', 'soldAt', 'from', 'until', 'issuedAt', 'newsletterAt', 'leftAt')
  function dated(row: SheetLine): SheetLine {
    const days = columns.flatMap(n => {
      const cell = row.cells[n] ?? ''
      if (!/^[45]\d{4}$/.test(cell)) return []
      const day = new Date(firstDayMs + Number(cell) * dayMs).toISOString().slice(0, 10)
      reading.ask('day-number', `${cell} → ${day}`)
      return [[n, day] as const]
    })
    return days.length > 0 ? withCells(row, days) : row
  }
  return { ...table, rows: table.rows.map(dated) }
}
