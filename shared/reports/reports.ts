import type { Catalogue } from '../languages'
import { audienceReports } from './audience'
import { bookReports } from './book-reports'
import type { ReportColumn } from './column'
import { moneyReports } from './money-reports'
import { placeReports } from './place-reports'
import { receivableReports } from './receivable-reports'
import { runReports } from './run-reports'
import { salesReports } from './sales-reports'
import { statement, statementReports } from './statement-reports'
import type { ReportValue } from './value'

/** The page, the command line and the exports all use these definitions. The queries are in electron/data/warehouse/reports. */
export const reports = {
  ...salesReports,
  ...placeReports,
  ...moneyReports,
  ...runReports,
  ...audienceReports,
  ...bookReports,
  ...receivableReports,
  statement,
  ...statementReports,
} as const satisfies Record<string, Record<string, ReportColumn>>

export type ReportName = keyof typeof reports
export const reportNames = Object.keys(reports) as [ReportName, ...ReportName[]]

export interface TableColumn extends ReportColumn {
  key: string
  /** The index of the column's value in a row. */
  at: number
}

/** All columns of a report, including ids. */
export function columnsOf(name: ReportName): TableColumn[] {
  return Object.entries<ReportColumn>(reports[name]).map(([key, column], at) => ({
    ...column,
    key,
    at,
  }))
}

/** The columns on screen, in display order. */
export const shownColumnsOf = (name: ReportName): TableColumn[] =>
  sheetColumnsOf(name).filter(({ isSuperseded }) => !isSuperseded)

/** The columns of a spreadsheet, in display order. */
export function sheetColumnsOf(name: ReportName): TableColumn[] {
  const all = columnsOf(name).filter(({ isId }) => !isId)
  return all.flatMap(column =>
    column.follows ? [] : [column, ...all.filter(({ follows }) => follows === column.key)],
  )
}

/** The labelled totals row at the end of an exported table. Undefined if there is nothing to add up. */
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

/** The display text for a report value: the catalogue's label for an id, or else the value itself. */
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

/** A column's name on screen, which is the same for a figure on every page. */
export function nameOfColumn({ heading, means }: ReportColumn, { headings }: Catalogue['booksText']): string {
  const names: Partial<Record<string, string>> = headings
  return names[means ?? heading] ?? headings[heading]
}

/** Undefined if the column's heading needs no explanation. */
export function meaningOfColumn({ heading, means }: ReportColumn, { meanings }: Catalogue['booksText']) {
  const explained: Partial<Record<string, string>> = meanings
  return explained[means ?? heading]
}
