import type { Catalogue } from '../languages'
import { audienceReports } from './audience'
import { bookReports } from './book-reports'
import type { ReportColumn } from './column'
import { moneyReports } from './money-reports'
import { placeReports } from './place-reports'
import { runReports } from './run-reports'
import { salesReports } from './sales-reports'
import { statement, statementReports } from './statement-reports'
import type { ReportValue } from './value'

/**
 * The reports of the house: the columns of each. The page, the command line and the exports
 * all use these definitions; electron/data/warehouse/reports has the queries.
 */
export const reports = {
  ...salesReports,
  ...placeReports,
  ...moneyReports,
  ...runReports,
  ...audienceReports,
  ...bookReports,
  statement,
  ...statementReports,
} as const satisfies Record<string, Record<string, ReportColumn>>

export type ReportName = keyof typeof reports
export const reportNames = Object.keys(reports) as [ReportName, ...ReportName[]]

export interface TableColumn extends ReportColumn {
  key: string
  /** The index of its value in a row. */
  at: number
}

/** All columns of a report, ids among them. */
export function columnsOf(name: ReportName): TableColumn[] {
  return Object.entries<ReportColumn>(reports[name]).map(([key, column], at) => ({
    ...column,
    key,
    at,
  }))
}

/** The columns that people see, in the order in which they see them. */
export function shownColumnsOf(name: ReportName): TableColumn[] {
  const all = columnsOf(name).filter(({ isId }) => !isId)
  return all.flatMap(column =>
    column.follows ? [] : [column, ...all.filter(({ follows }) => follows === column.key)],
  )
}

/** The last row of an exported table: the sums, with their label. Undefined if there is nothing to add up. */
export function totalRow(
  columns: readonly TableColumn[],
  rows: readonly (readonly unknown[])[],
  label: string,
): (number | string | null)[] | undefined {
  if (rows.length === 0 || !columns.some(({ isSummed }) => isSummed) || columns[0]?.isSummed) return undefined
  return columns.map(({ at, isSummed }, n) =>
    isSummed ? rows.reduce((sum, row) => sum + Number(row[at] ?? 0), 0) : n === 0 ? label : null,
  )
}

/** A text of a report for people: the catalogue's word for an id, or else the name itself. */
export function valueInWords(
  value: ReportValue,
  { values, blockedFor }: Catalogue['exportText']['tables'],
): string {
  const text = String(value)
  if (Object.hasOwn(values, text)) return values[text] ?? text
  const blocks = text.split(', ').map(part => /^(\d+) (.+)$/.exec(part) ?? [])
  const isListOfBlocks = blocks.every(([, , kind = '']) => Object.hasOwn(blockedFor, kind))
  return isListOfBlocks
    ? blocks.map(([, places, kind = '']) => `${places} ${blockedFor[kind]}`).join(', ')
    : text
}

/** Undefined if the column's heading needs no explanation. */
export function meaningOfColumn({ heading, means }: ReportColumn, { meanings }: Catalogue['booksText']) {
  const explained: Partial<Record<string, string>> = meanings
  return explained[means ?? heading]
}
