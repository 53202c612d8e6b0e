import { joined } from '../../base/folded'
import type { Line } from '../../files/sheet'
import { dayIn, timeIn } from './dates'
import type { Field } from './fields'

/* What a column's heading and its cells look like. */

/** The field of each column; an empty text for one that is not read. */
export type Match = (Field | '')[]

export interface Columns {
  headings: readonly string[]
  rows: readonly Line[]
}

/** Such as in `Price (pence)` or `price_cents`. */
export const inCents = /[\s_([]+(in )?(pence|cents?|minor|p)[)\]]?$/i

/** Without a unit in brackets, such as `Price (EUR)`. */
export const plain = (heading: string) =>
  joined(
    heading
      .replace(inCents, '')
      .replace(/\s*[([].*|\s(in )?(EUR|GBP|USD|CHF|[€£$])$/, '')
      .replace('%', 'percent')
      .replace('#', 'no'),
  )

export const sampleRows = 200

/** The first filled cells of a column. */
export const samplesOf = ({ rows }: Columns, column: number): string[] =>
  rows.slice(0, sampleRows).flatMap(({ cells }) => cells[column] || [])

export const isDay = (cell: string) =>
  dayIn(cell, 'day-first') !== undefined || dayIn(cell, 'month-first') !== undefined

/** `12.50` may be a price, so only a heading can make it a time. */
export const isClock = (cell: string) => timeIn(cell) !== undefined && !/^\d+\.\d\d$/.test(cell)

export const isSalutation = (cell: string) =>
  /^(mrs?|ms|mx|miss|dr|prof|rev|sir|fr|herr|frau)$/.test(joined(cell))

export const areCounts = (cells: readonly string[]) =>
  cells.length > 0 && cells.every(cell => /^\d{1,3}$/.test(cell))

export const isSum = (cell: string) => /^\W{0,4}\d[\d ,.']*\W{0,4}$/.test(cell) && !isDay(cell)

export const isMailAddress = (cell: string) => /^\S+@\S+\.\S+$/.test(cell)
