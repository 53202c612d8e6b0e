import type { ReportFilter } from '#shared/reports/contract'

/** A period that starts on or before 1 January 2000 means all time. */
export const isAllTime = ({ from }: ReportFilter) => from <= '2000-01-01'
