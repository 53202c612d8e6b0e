import type { SheetLine } from '../../../files/sheet'
import { isSum } from '../column-looks'
import { isDate } from '../dates'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'

const ofYesOrNo = /^(is[A-Z]\w+|no[A-Z]\w+|newsletter|post|telephone|presenters|spent|uses)$/

/** `x` means yes if the column has no other marks, and no if it also has ticks. If it also has `Y`, `x` is ambiguous. */
export function withCrosses(table: Matched): Matched {
  const isX = (cell = '') => /^[x×]$/i.test(cell)
  const crosses = table.match.flatMap((field, n): (readonly [number, string])[] => {
    if (!ofYesOrNo.test(field) || !table.rows.some(({ cells }) => isX(cells[n]))) return []
    const has = (mark: RegExp) => table.rows.some(({ cells }) => mark.test(cells[n] ?? ''))
    return has(/^[✓✔☑✅√]/) ? [[n, '✗'] as const] : has(/^(y|yes|j|ja)$/i) ? [[n, 'x?'] as const] : []
  })
  const crossed = (row: SheetLine) =>
    withCells(
      row,
      crosses.filter(([n]) => isX(row.cells[n])),
    )
  return crosses.length > 0 ? { ...table, rows: table.rows.map(crossed) } : table
}

/** Words after a tick or a cross are read as if they followed a yes or a no. */
export function withTicksWorded(table: Matched): Matched {
  const worded = (cell: string) =>
    cell.replace(/^[✓✔☑✅√]+\ufe0f? ?(?=.*[\p{L}\d])/u, 'Yes ').replace(/^[✗✘❌]+ ?(?=.*[\p{L}\d])/u, 'No ')
  const rows = table.rows.map(row =>
    row.cells.some(cell => /^[✓✔☑✅√✗✘❌]./u.test(cell)) ? { ...row, cells: row.cells.map(worded) } : row,
  )
  return { ...table, rows }
}

/** Under `Redeemed`, `28.11` may be a date. It is certainly an amount only if the column has other amounts and no dates. */
export function withDaysOfUse(table: Matched, reading: Reading): Matched {
  const mayBeDay = (cell = '') => /^\d\d?\.\d\d?$/.test(cell) && isDate(`${cell}.`)
  const doubts = columnsOf(table, 'spent').flatMap(n => {
    const others = table.rows.flatMap(({ cells }) => (mayBeDay(cells[n]) ? [] : cells[n] || []))
    const [hasDays, hasSums] = [
      others.some(isDate),
      others.some(cell => isSum(cell) && !isDate(cell) && /[1-9]/.test(cell)),
    ]
    const isSettled = /amount|value|betrag|[€£$]|date|datum|\b(on|am)$/i.test(table.headings[n] ?? '')
    return isSettled || (hasSums && !hasDays) ? [] : { n, isMixed: hasSums }
  })
  const settled = (row: SheetLine) =>
    withCells(
      row,
      doubts.flatMap(({ n, isMixed }) => {
        const cell = row.cells[n] ?? ''
        const isDay =
          mayBeDay(cell) &&
          reading.askAbout('day-or-sum', cell, { about: isMixed ? cell : undefined }).answer === 'day'
        return isDay ? [[n, `${cell}.`] as const] : []
      }),
    )
  return doubts.length > 0 ? { ...table, rows: table.rows.map(settled) } : table
}
