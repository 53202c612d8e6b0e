import { amountText } from '../../../base/money'
import { sum } from '../../../orders/worth'
import { currencyIn, minorIn } from '../cells'
import { wordsIn } from '../column-looks'
import { fieldNamed } from '../columns'
import { isDate, isMonth, isWeekday } from '../dates'
import { dateParts, type ImportField, paymentParts } from '../fields'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'

/** Combines a field's columns into the first one, if each of them holds only part of the value. */
function joinedBy(
  table: Matched,
  field: ImportField,
  isPart: (words: string) => boolean,
  join: (cells: string[]) => string,
): Matched {
  const columns = columnsOf(table, field)
  if (columns.length < 2 || !columns.every(n => isPart(wordsIn(table.headings[n] ?? '')))) return table
  const rows = table.rows.map(row => {
    const cells = columns.flatMap(n => row.cells[n] || [])
    return withCells(
      row,
      columns.map((n, at) => [n, at === 0 && cells.length > 0 ? join(cells) : ''] as const),
    )
  })
  return { ...table, rows }
}

/** A sheet may have a separate column for each seat in a row, each payment (such as `Cash` and `Card`) or each discount. */
export function withPartsTogether(table: Matched, { venue }: Reading): Matched {
  function added(cells: string[]): string {
    const currency = currencyIn(cells.join(' ')) ?? venue.currency
    const sums = cells.map(cell => minorIn(cell, currency))
    return (
      cells.find((_, n) => cells.length === 1 || sums[n] === undefined) ??
      `${amountText(sum(sums.map(amount => amount ?? 0)), currency)} ${currency}`
    )
  }
  const seated = joinedBy(
    table,
    'seat',
    words => /^seat \d$/.test(words),
    cells => cells.join(', '),
  )
  // The manager may choose a column that the till does not recognise, such as `Theatre tokens`.
  const paid = joinedBy(
    seated,
    'paidSum',
    words => paymentParts.test(words) || !fieldNamed('tickets', words),
    added,
  )
  return joinedBy(paid, 'discount', () => true, added)
}

/** A date's weekday and month may be in separate columns. */
export function withDateTogether(table: Matched): Matched {
  const isApart = table.headings.some(
    (heading, n) => table.match[n] === 'start' && dateParts.test(wordsIn(heading)),
  )
  if (!isApart) return table
  return joinedBy(
    table,
    'start',
    () => true,
    cells => {
      const [date = ''] = cells.filter(cell => !isWeekday(cell) && !isMonth(cell))
      const weekday = /^\d/.test(date) && cells.find(isWeekday)
      const month = /\d\D{0,2}$/.test(date) && !isDate(date) && cells.find(isMonth)
      return [weekday, date, month].filter(Boolean).join(' ')
    },
  )
}
