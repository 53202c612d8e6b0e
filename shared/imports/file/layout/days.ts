import type { SheetLine } from '../../../files/sheet'
import { dayIn, isDate, timeIn, withYear } from '../dates'
import type { Reading } from '../reading'
import { columnsOf, type Matched, withCells } from './columns'
import { spread } from './times'

/** In `29 Dec - 3 Jan 2027`, the year of the first date is derived from the second date. */
function inYearUpTo(first: string, last: string): string {
  const end = dayIn(last, 'day-first') ?? ''
  const years = end ? [0, 1].map(back => Number(end.slice(0, 4)) - back) : []
  return (
    years
      .flatMap(year => withYear(first, year) ?? [])
      .find(date => (dayIn(date, 'day-first') ?? '') <= end) ?? first
  )
}

const bareDay = /^\D*\d\d?\D{0,2}$/
const monthFirst =
  /^(\p{L}{3,9})\.? (\d\d?(?:\p{L}{2})?(?:(?:,| ?[-–&]| and) ?\d\d?(?:\p{L}{2})?)+)(?:,?( \d{4}))?$/u
const betweenDays = /(?<=\d\D{0,2}|\d\S* \p{L}{3,9}) ?(?:[,&+]| and | und |(?<=\.)\/) ?(?!\d{4}| )/u
const betweenEnds = / [-–] |(?<=^\D*\d\d?\D{0,2}|\d\.)[-–](?=\D*\d\d?(?:\D{0,2} |[./]|$))| (?:to|bis) /

/** Fills in a date's missing month and year from a later date. */
function completed(day: string, later: string): string {
  const rest = later.replace(/^\D*\d\d?(st|nd|rd|th|\.(?= ))?/, '')
  const isBare = bareDay.test(day) && !(isDate(day) && /^\D/.test(later.replace(/^\p{L}+\.?,? (?=\d)/u, '')))
  return inYearUpTo(isBare ? day.replace(/\.$/, rest.startsWith('.') ? '' : '.') + rest : day, later)
}

/** Expands `5, 6 & 7 March` and `5/6 March` into dates, and `Fri 5 - Sat 6 March` into a start and an end. */
function daysIn(cell: string): { start: string; end?: string }[] {
  const listed = cell
    .replace(/^(\p{L}{2,9})\.? ?[-–] ?(\p{L}{2,9})\.?,? (\d\d?\p{L}{0,2}) ?[-–] ?(?=\d)/u, '$1 $3 - $2 ')
    .replace(monthFirst, '$2 $1$3')
    .replace(/^\d\d?(\/\d\d?)+(?= \p{L}{3})/u, days => days.replaceAll('/', ', '))
    .split(betweenDays)
    .map(range => range.split(betweenEnds))
  // Only the last date has the month, so read the dates backwards.
  let later: string | undefined
  for (const ends of listed.toReversed())
    for (const [n, day] of [...ends.entries()].reverse()) {
      later = later ? completed(day, later) : day
      ends[n] = later
    }
  const isRead = !isDate(cell) && listed.every(ends => ends.length < 3 && ends.every(isDate))
  return isRead ? listed.map(([start = '', end]) => ({ start, ...(end && { end }) })) : [{ start: cell }]
}

/** `26/27 June` at `7.30pm/3pm` may be two performances, or four. */
function pairsIn(row: SheetLine, dayAt: number, timeAt: number, reading: Reading): [number, string][][] {
  const [day = '', time = ''] = [row.cells[dayAt], row.cells[timeAt]]
  const [days, times] = [day ? daysIn(day) : [], time.split(/ ?[/,&;] ?| and /)]
  const starts = times.map(time => timeIn(time) ?? '')
  const mayBePaired =
    days.length > 1 &&
    days.length === times.length &&
    days.every(day => !day.end) &&
    times.every(time => /^(\d|noon)/i.test(time)) &&
    (time.includes('/') || starts.some((start, n) => start && start <= (starts[n - 1] ?? '')))
  return mayBePaired && reading.ask('paired', `${day}, ${time}`) === 'pairs'
    ? days.map(({ start }, n) => [
        [dayAt, start],
        [timeAt, times[n] ?? ''],
      ])
    : [[]]
}

/** Splits a row that lists several dates into one row per date. */
export function withOneDayEach(table: Matched, reading: Reading): Matched {
  const [[at = -1], [timeAt = -1]] = [columnsOf(table, 'start'), columnsOf(table, 'time')]
  const rows = table.rows.flatMap(row =>
    pairsIn(row, at, timeAt, reading).map(cells => withCells(row, cells)),
  )
  return spread({ ...table, rows }, row => (row.cells[at] ? daysIn(row.cells[at]) : []), [at])
}
