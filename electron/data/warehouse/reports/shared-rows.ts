import type { ReportFilter } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'

/** A query's result. Converting every value takes longer than most queries, so only those that are read are converted. */
export interface Found {
  count: number
  value(row: number, column: number): unknown
  rows(most?: number): unknown[][]
}

export interface ReportPart {
  rows: unknown[][]
  whole?: { count: number; totals: unknown[][] }
}

/** For reports that share a query: extracts each report's part from the query's rows. */
export type SharedRows = { [Name in ReportName]?: (found: Found, filter: ReportFilter) => ReportPart }
