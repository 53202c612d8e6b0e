import type { ReportFilter } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'

/** For reports that share a query: extracts each report's part from the query's rows. */
export type SharedRows = {
  [Name in ReportName]?: (
    rows: unknown[][],
    filter: ReportFilter,
  ) => { rows: unknown[][]; whole?: { count: number; totals: unknown[][] } }
}
