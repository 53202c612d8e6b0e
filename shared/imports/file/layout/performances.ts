import { folded } from '../../../base/folded'
import { localAt } from '../../../base/local-time'
import type { SheetLine } from '../../../files/sheet'
import { dayIn, isDate, withYear } from '../dates'
import type { Reading } from '../reading'
import { areAlike } from '../tickets/performances'
import { articles } from '../tickets/places'
import { columnsOf, type Matched, withCells, withColumn } from './columns'

const timeOfDay = /[ ,(-]+(mat(inee)?|eve(ning)?)\)?$/i

const isWhen = (text: string) => isDate(text.replace(timeOfDay, ''))

const textOf = ({ cells }: SheetLine) => cells.filter(Boolean).join(' ')

/** A list without a performance column may name each performance in a title above its rows. */
export function withTitles(table: Matched, titles: readonly SheetLine[], { venue }: Reading): Matched {
  const isNamed = (text: string) =>
    [text, apart(text.replace(timeOfDay, '')).name].some(said =>
      venue.performances.some(({ name }) => areAlike(name, said)),
    )
  const isSeat = (cell = '', n: number) =>
    table.match[n] === 'seat' && /^(\p{L}+ )?\p{L}{0,2} ?\d+$/u.test(cell)
  const isTitle = ({ cells }: SheetLine) =>
    table.match.length > 2 && cells.filter(Boolean).length === 1 && !cells.some(isSeat)
  const titleIn = (texts: readonly string[]) => {
    const name = texts.findLast(isNamed) ?? texts.findLast(text => !isWhen(text)) ?? ''
    return [name, apart(name).date ? undefined : texts.findLast(isWhen)].filter(Boolean).join(' ')
  }
  const first = [...titles, ...table.rows.slice(0, 1).filter(isTitle)]
  if (columnsOf(table, 'event', 'eventId').length > 0 || !first.map(textOf).some(isNamed)) return table
  let above = titles.map(textOf)
  let title = ''
  const said: string[] = []
  for (const row of table.rows)
    if (isTitle(row)) above.push(textOf(row))
    else {
      // A date on its own is another performance of the same show.
      if (above.length > 0)
        title = titleIn(above.every(isWhen) ? [apart(title.replace(timeOfDay, '')).name, ...above] : above)
      above = []
      said.push(title)
    }
  const rows = table.rows.filter(row => !isTitle(row))
  return withColumn({ ...table, rows }, 'event', (_, n) => said[n] ?? '')
}

/** Splits `Gala (30 Apr 2027, 8pm)` into a name and a date. A name in `shows`, such as `Black Friday`, is never split. */
function apart(text: string, shows: readonly { name: string }[] = []): { name: string; date: string } {
  const words = text.split(' ')
  const bare = (part: string[]) => part.join(' ').replace(/^[\s([,:|–-]+|[\s)\],:|–-]+$/g, '')
  const cuts = [...words.keys()].slice(1)
  const parts = [
    ...cuts.map(n => ({ name: words.slice(0, n), date: words.slice(n) })),
    ...cuts.reverse().map(n => ({ name: words.slice(n), date: words.slice(0, n) })),
    ...[6, 5, 4, 3, 2, 1].flatMap(length =>
      cuts.toReversed().map(n => ({ name: words.toSpliced(n, length), date: words.slice(n, n + length) })),
    ),
  ]
  const dated = parts.filter(({ date }) => isDate(bare(date)))
  const isShow = (name: string) => shows.some(show => folded(show.name) === name)
  const found = dated.find(({ name }) => isShow(folded(bare(name)))) ?? dated[0]
  return found ? { name: bare(found.name), date: bare(found.date) } : { name: text, date: '' }
}

/** Without a column for the time, a word such as `matinee` may follow the date. */
export function withTimeOfDayApart(table: Matched): Matched {
  const [at = -1] = [...columnsOf(table, 'start'), ...columnsOf(table, 'event')]
  const words = table.rows.map(({ cells: { [at]: cell = '' } }) => {
    const [, word = ''] = timeOfDay.exec(cell) ?? []
    const rest = cell.replace(timeOfDay, '')
    return word && (isDate(rest) || apart(rest).date) ? { word, rest } : undefined
  })
  if (columnsOf(table, 'time').length > 0 || !words.some(Boolean)) return table
  const rows = table.rows.map((row, n) => (words[n] ? withCells(row, [[at, words[n].rest]]) : row))
  return withColumn({ ...table, rows }, 'time', (_, n) => words[n]?.word ?? '')
}

/** If the performance's date is already known, a plain `Date` column that never matches it holds the date of sale. */
export function withDayOfSale(table: Matched, { venue }: Reading): Matched {
  const [[eventAt = -1], [dayAt = -1]] = [columnsOf(table, 'event'), columnsOf(table, 'start')]
  if (!/^(date|datum)$/i.test(table.headings[dayAt] ?? '') || table.match.includes('soldAt')) return table
  const distinct = (at: number) => [...new Set(table.rows.flatMap(({ cells }) => cells[at] || []))]
  const named = distinct(eventAt)
  if (named.length === 0 || !named.every(text => apart(text).date)) return table
  const played = venue.performances
    .filter(performance => named.some(text => areAlike(performance.name, text)))
    .map(performance => localAt(Date.parse(performance.start), venue.timeZone).slice(5, 10))
  const isPlayed = (cell: string) =>
    (['day-first', 'month-first'] as const).some(order => played.includes(dayIn(cell, order)?.slice(5) ?? ''))
  const days = distinct(dayAt)
  return days.some(day => withYear(day, 2028) ?? isPlayed(day))
    ? table
    : { ...table, match: table.match.with(dayAt, 'soldAt') }
}

/** Without a date column, the date may be next to the performance's name. */
export function withDatesApart(table: Matched, { venue }: Reading): Matched {
  const [at] = columnsOf(table, 'event')
  if (at === undefined || columnsOf(table, 'start').length > 0) return table
  const texts = new Set(table.rows.map(({ cells }) => cells[at] ?? ''))
  const parts = new Map([...texts].map(text => [text, apart(text, venue.performances)]))
  const partsAt = (n: number) => parts.get(table.rows[n]?.cells[at] ?? '')
  if (![...parts.values()].some(({ date }) => date)) return table
  const rows = table.rows.map((row, n) => withCells(row, [[at, partsAt(n)?.name ?? '']]))
  return withColumn({ ...table, rows }, 'start', (_, n) => partsAt(n)?.date ?? '')
}

/** A merchandise row may have the item's name in the show column. Such a row belongs to the show in the row above. */
export function withArticlesApart(table: Matched, { venue }: Reading): Matched {
  const [[eventAt = -1], [nameAt]] = [columnsOf(table, 'event'), columnsOf(table, 'priceName')]
  const placed = columnsOf(table, 'start', 'seat', 'barcode')
  const names = table.rows.map(({ cells, cells: { [eventAt]: name = '' } }) =>
    !placed.some(n => cells[n]) &&
    articles.test(folded(name)) &&
    !venue.performances.some(performance => areAlike(performance.name, name))
      ? name
      : '',
  )
  if (!names.some(Boolean)) return table
  const rows = table.rows.map((row, n) =>
    names[n]
      ? withCells(row, [[eventAt, ''], ...(nameAt === undefined ? [] : [[nameAt, ''] as const])])
      : row,
  )
  return withColumn({ ...table, rows }, 'priceName', (_, n) => names[n] ?? '')
}
