import type { SheetLine } from '../../../files/sheet'
import { isDate } from '../dates'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'
import { objectionsUnder } from './doubts'
import { weekdays } from './times'

const daysOff = new RegExp(
  `^(?:not|no (?:show|performance)s?|except|dark|closed)(?: on)? (${weekdays})\\.?$`,
  'i',
)

/**
 * Lists the notes in the import preview, because performances cannot store them. A note such as `Dark Wed` is applied to
 * the run's dates.
 */
export function withNotesListed(table: Matched, reading: Reading): Matched {
  const [[dayAt = -1], [nameAt = -1]] = [columnsOf(table, 'start'), columnsOf(table, 'name', 'production')]
  const notes = columnsOf(table, 'notes')
  function listed(row: SheetLine, n: number): SheetLine {
    const [note, day = ''] = [row.cells[n], row.cells[dayAt]]
    if (!note) return row
    const isRun =
      day !== '' &&
      !day.includes('(') &&
      (!isDate(day) || columnsOf(table, 'end').some(at => isDate(row.cells[at] ?? '')))
    const [, days] = (isRun && daysOff.exec(note)) || []
    // A note that casts doubt on its row gets its own question.
    if (!days && objectionsUnder('', 'events', reading)(note)) return row
    reading.ask(days ? 'days-off' : 'event-notes', `${row.cells[nameAt]}: ${note}`)
    return days
      ? withCells(row, [
          [dayAt, `${day} (not ${days})`],
          [n, ''],
        ])
      : row
  }
  return { ...table, rows: table.rows.map(row => notes.reduce(listed, row)) }
}
