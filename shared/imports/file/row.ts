import { localAt } from '../../base/local-time'
import { sum } from '../../orders/worth'
import type { ImportKind } from '../entries'
import { currencyIn, flagIn, isCancellation, isMark, minorIn, partyIn, withoutMinus } from './cells'
import { type DateOrder, dayIn, fitsWeekday, hasTime, instantIn, withYear } from './dates'
import type { ImportField } from './fields'
import { type Reading, shortened } from './reading'
import { Rejection } from './rejection'

/** A run that has begun so long ago may still be in a programme. */
const recentMs = 31 * 86_400_000

/** One row by its fields. A value that cannot be read throws a `Rejection`; an empty one is undefined. */
export class Row<K extends ImportKind> {
  constructor(
    private readonly cells: readonly string[],
    private readonly headings: readonly string[],
    private readonly columns: ReadonlyMap<string, number[]>,
    private readonly reading: Reading,
    private readonly order: DateOrder,
  ) {}

  /** All its cells, also those that are not read. */
  whole = (): string => this.cells.join('\n')

  /** Whether any column is this field. */
  has = (field: ImportField<K>): boolean => this.columns.has(field)

  /** The filled cells of all columns that are this field. */
  all(field: ImportField<K>): string[] {
    return this.columns.get(field)?.flatMap(column => this.cells[column] || []) ?? []
  }

  /** The same, with the heading of each. */
  headed(field: ImportField<K>): { heading: string; cell: string }[] {
    const columns = this.columns.get(field)?.filter(column => this.cells[column]) ?? []
    return columns.map(column => ({ heading: this.headings[column] ?? '', cell: this.cells[column] ?? '' }))
  }

  /** In one line. */
  text(field: ImportField<K>): string | undefined {
    return this.all(field)[0]?.replaceAll('\n', ' ')
  }

  flag(field: ImportField<K>): boolean | undefined {
    const cell = this.text(field)
    if (cell === undefined) return undefined
    const said = flagIn(cell)
    if (said === undefined) throw new Rejection('yes-no', cell)
    return said === 'none' ? undefined : said === 'yes'
  }

  /** Whether a column of the field has a mark, such as a yes or a date. */
  isMarked = (field: ImportField<K>): boolean => this.all(field).some(isMark)

  /** Whether it is marked as cancelled. Words such as `1 of 4` or `reinstated` are `unclear`, each with its heading. */
  cancellation(): { isCertain: boolean; unclear: string[] } {
    const marks = this.as<'tickets'>()
      .headed('isCancelled')
      .filter(({ cell }) => isMark(cell) || cell === '?')
    const unclear = marks.filter(({ cell }) => !isCancellation(cell))
    return {
      isCertain: marks.length > unclear.length,
      unclear: unclear.map(({ heading, cell }) => shortened(`${heading}: ${cell}`)),
    }
  }

  count(field: ImportField<K>): number | undefined {
    const cell = this.text(field)?.replace(/[.,]0{1,2}$/, '')
    if (cell === undefined || /^\d{1,3}([.,' ]?\d{3})*$/.test(cell))
      return cell === undefined ? cell : Number(cell.replace(/\D/g, ''))
    throw new Rejection('number', cell)
  }

  /** That of the column `currency`, of the sum's own sign, or else the usual one. */
  currency(sum = '', usual = this.reading.venue.currency): string {
    const named = this.columns.get('currency')?.map(column => this.cells[column])[0]
    if (!named) return (/\d/.test(sum) && currencyIn(sum)) || usual
    const code = currencyIn(named)
    if (!code) throw new Rejection('unfit', named)
    return code
  }

  minor(field: ImportField<K>, currency: string): number | undefined {
    const cell = this.text(field)
    const minor = cell && minorIn(cell, currency)
    if (minor === '' || (cell && minor === undefined))
      throw new Rejection(cell && withoutMinus(cell) !== cell ? 'minus' : 'sum', cell)
    return minor
  }

  /** The text of a performance's day or time. It asks whether a time such as `7.30` is in the evening. */
  clock(field: ImportField<K>): string | undefined {
    const text =
      field === 'start'
        ? this.text(field)
        : this.text(field)
            ?.replace(
              /^(\d\d?)(\d\d)$|^(\d\d?)$/,
              (_, hours, minutes, whole) => `${hours ?? whole}:${minutes ?? '00'}`,
            )
            ?.replace(/^\d\d?\.3$/, '$&0')
    // A spreadsheet makes `07:30` of a typed `7:30`, and `19.3` of `19.30`.
    const early = field === 'start' ? /(?<=^|\s)[1-9][:.]\d\d$/ : /(?<=^|\s)(0?[1-8]|9)[:.]\d\d$/
    const late = field === 'time' && this.reading.hasHalfDays ? /^1[01][:.]\d\d$/ : early
    return text?.replace(early.test(text) ? early : late, time => {
      // Schools come at half past nine, and children at eleven, so these hours have questions of their own.
      const [about] = /^(9|1[01])/.exec(time) ?? []
      const usual = about?.length === 2 ? 'am' : 'pm'
      return this.reading.askAbout('early-time', time, { about, usual }).answer === 'pm' ? `${time}pm` : time
    })
  }

  /** The same row without the minus signs of these fields; undefined if they have none. */
  reversed(fields: readonly ImportField<K>[]): Row<K> | undefined {
    const columns = fields.flatMap(field => this.columns.get(field) ?? [])
    const cells = this.cells.map((cell, n) => (columns.includes(n) ? withoutMinus(cell) : cell))
    const isNegative = columns.some(n => cells[n] !== this.cells[n] && /[1-9]/.test(cells[n] ?? ''))
    return isNegative ? new Row(cells, this.headings, this.columns, this.reading, this.order) : undefined
  }

  /** Its tickets by their prices: from a column for each, whose heading may have the price, or from a cell such as `2 x Adult, 1 x Child`. */
  party(): { priceName: string; count: number; price?: string | undefined }[] {
    const row = this.as<'tickets'>()
    const [counted, named] = [partyIn(row.text('quantity')), partyIn(row.text('priceName'))]
    if (counted.length > 0) return counted
    const [quantity, cell = ''] = [Number(row.text('quantity')), row.text('priceName')]
    const each = cell.split(quantity > 2 ? / ?[+/,] ?/ : / ?\+ ?/)
    // `Adult + Carer` is one ticket of each, and `2 Adult` two, if the row has so many.
    if (quantity > 1 && each.length === quantity && !/\d/.test(cell))
      return each.map(priceName => ({ priceName, count: 1 }))
    if (quantity > 1 && named[0]?.count === quantity) return named
    if (named.length > 1 || /^\d+ ?[x×] /.test(cell)) return named
    return row.headed('people').map(({ heading, cell }) => {
      if (!/^\d+$/.test(cell)) throw new Rejection('number', cell)
      const [, priceName = heading, price] =
        /^(.+?) ?(?:@|at|\(| ) ?([€£$] ?[\d.,]+|\d+[.,]\d\d)\)?$/.exec(heading) ?? []
      return { priceName: priceName.slice(0, 80), count: Number(cell), price }
    })
  }

  /** The number of its tickets. */
  tickets(): number | undefined {
    const [row, party] = [this.as<'tickets'>(), this.party()]
    const counted = party.length > 0 ? sum(party.map(group => group.count)) : undefined
    const said =
      counted !== undefined && /\p{L}/u.test(row.text('quantity') ?? '') ? counted : row.count('quantity')
    // `Tickets` may count only those at the full price.
    if (said && counted && counted > said && row.text('people'))
      throw new Rejection('how-many', `${said} + ${counted}`)
    return said ?? counted
  }

  /** A day without a year gets the nearest year in which it is one of these days. */
  inYearOf(cell: string, days: readonly string[]): string {
    const year = new Date(this.reading.venue.nowMs).getUTCFullYear()
    const dated = [year, year + 1, year - 1].flatMap(candidate => withYear(cell, candidate) ?? [])
    const known = dated.filter(date => days.includes(dayIn(date, this.order) ?? ''))
    return known.find(date => fitsWeekday(date, this.order)) ?? known[0] ?? cell
  }

  /** A day without a year is the next such day, unless its weekday shows that it may be over, or it is only just past. */
  inNextYear(cell: string): string {
    const year = new Date(this.reading.venue.nowMs).getUTCFullYear()
    const today = localAt(this.reading.venue.nowMs, this.reading.venue.timeZone).slice(0, 10)
    const dayOf = (date: string) => dayIn(date, this.order) ?? ''
    const dated = [year, year + 1, year - 1].flatMap(candidate => withYear(cell, candidate) ?? [])
    const fitting = dated.filter(date => dayOf(date) && fitsWeekday(date, this.order))
    const [next = '', fits] = [dated, fitting].map(those => those.find(date => dayOf(date) >= today))
    const recent = fitting.find(
      date => dayOf(date) < today && Date.parse(today) - Date.parse(dayOf(date)) <= recentMs,
    )
    if (fits && recent)
      return this.reading.ask('just-past', `${cell}: ${dayOf(recent)} / ${dayOf(fits)}`) === 'past'
        ? recent
        : fits
    if (fits) this.reading.ask('no-year', `${cell} → ${dayOf(fits)}`)
    if (fits || !fitting[0]) return fits ?? dated[0] ?? cell
    const example = `${cell}: ${dayOf(fitting[0])} / ${dayOf(next)}`
    return this.reading.ask('past-weekday', example) === 'past' ? fitting[0] : next.replace(/^\S+ /, '')
  }

  /** When it was sold. A day without a year is the last such day. */
  soldAt(): string | undefined {
    const cell = this.as<'tickets'>().text('soldAt')
    const today = localAt(this.reading.venue.nowMs, this.reading.venue.timeZone).slice(0, 10)
    const last = [0, 1]
      .flatMap(less => withYear(cell ?? '', Number(today.slice(0, 4)) - less) ?? [])
      .find(date => (dayIn(date, this.order) ?? '9') <= today)
    if (last) this.reading.ask('sold-no-year', `${cell} → ${dayIn(last, this.order)}`)
    return this.instant(last ?? cell, '12:00')
  }

  /** A day without a year is the first such day from `day` on. */
  notBefore(cell: string, day: string): string {
    const year = Number(day.slice(0, 4))
    const dated = [year, year + 1].flatMap(candidate => withYear(cell, candidate) ?? [])
    return dated.find(date => (dayIn(date, this.order) ?? '') >= day) ?? cell
  }

  /** The same row, read as one of another kind. The fields that it lacks are empty. */
  as = <Other extends ImportKind>() => this as unknown as Row<Other>

  /** @param usualTime for a day without a time */
  instant(cell: string | undefined, usualTime?: string): string | undefined {
    if (cell === undefined) return undefined
    const { timeZone } = this.reading.venue
    const day = hasTime(cell) ? cell : cell.replace(/[ T]00:00(:00(\.0+)?)?$/, '')
    const instant = instantIn(day, this.order, timeZone, usualTime)
    if (instant && !fitsWeekday(day, this.order)) throw new Rejection('weekday', cell)
    if (instant) return instant
    throw new Rejection(instantIn(day, this.order, timeZone, '12:00') ? 'no-time' : 'date', cell)
  }
}

/** Reads one kind. `read` answers undefined for a row that is left out, after it has asked why. */
export interface RowReader<K extends ImportKind, Entry> {
  /** The fields that have dates, and those whose sums a total may have. */
  dates: ImportField<K>[]
  sums?: ImportField<K>[]
  /** @param column gives all filled cells of a field */
  begin(
    reading: Reading,
    column: (field: ImportField<K>) => string[],
    rows: readonly Row<K>[],
  ): (row: Row<K>) => Entry | Entry[] | undefined
  /** Sees all entries at the end, and puts them in the order in which the venue must get them. */
  finish?<Read extends { entry: Entry }>(
    rows: Read[],
    reading: Reading,
    rejected: readonly Rejection[],
  ): Read[]
}
