import { timeIn } from '../dates'
import { columnsOf, type Matched, withCells, withColumn } from './columns'

/** `8-10pm` as its start and its end. Any other text is a start. */
function spanIn(text: string): { start: string; end?: string } {
  const [from = '', to = '', more] = text.split(/ ?[-–] ?| (?:to|till|until|bis) /i)
  const end = timeIn(to)
  if (!end || more) return { start: text }
  const [half = ''] = /[ap]\.?m\.?$|uhr$/i.exec(to) ?? []
  // Of `11-1pm`, only the end is in the afternoon.
  const start = [from + half, `${from}am`].map(timeIn).find(own => half && own && own < end)
  return { start: start ?? from, end }
}

/** A row with several times, in one cell or in columns such as `Matinee` and `Evening`, is a performance for each. */
export function withOneTimeEach(table: Matched): Matched {
  const columns = columnsOf(table, 'time')
  const rows = table.rows.flatMap(row => {
    const texts = columns.flatMap(
      n => row.cells[n]?.split(/ ?[&+;,/\n] ?(?=\d{3}|\d\d?[^\d\s]|\d\d? ?[ap])| (?:and|und) /) ?? [],
    )
    const spans = [...new Set(texts)].filter(Boolean).map(spanIn)
    if (spans.length === 0) return { row, end: '' }
    // The old system's number can stand for only one of them.
    const emptied = [...columns, ...(spans.length > 1 ? columnsOf(table, 'oldId') : [])]
    return spans.map(({ start, end = '' }) => ({
      row: withCells(
        row,
        emptied.map((n, at) => [n, at === 0 ? start : ''] as const),
      ),
      end,
    }))
  })
  return withColumn({ ...table, rows: rows.map(({ row }) => row) }, 'end', (_, n) => rows[n]?.end ?? '')
}
