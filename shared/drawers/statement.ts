import { sum } from '../orders/worth'
import type { ReportPage, ReportQuestion } from '../reports/contract'
import { columnsOf } from '../reports/reports'
import { statementReports } from '../reports/statement-reports'
import { lineOf, type SettlementLine, type SettlementSales } from './settlement'

type StatementReportName = keyof typeof statementReports

/** Builds the query for a full statement of these events. It covers all days, regardless of the date filter. */
export const statementQuestion = (eventIds: readonly string[], currency: string): ReportQuestion => ({
  names: Object.keys(statementReports) as StatementReportName[],
  filter: { from: '1970-01-01', until: '1970-01-01', currency, eventIds: [...eventIds] },
})

/** Parses the result of `statementQuestion`. */
export function statementIn({ reports }: ReportPage): {
  now: SettlementLine[]
  cardMinor: number
  sales: SettlementSales
} {
  const rowsOf = (name: StatementReportName) => reports.find(report => report.name === name)?.rows ?? []
  const recordsOf = (name: StatementReportName) =>
    rowsOf(name).map(row => Object.fromEntries(columnsOf(name).map(({ key, at }) => [key, row[at]])))
  return {
    now: rowsOf('statement-dates').map(lineOf),
    cardMinor: sum(recordsOf('statement-cards').map(({ card }) => Number(card))),
    sales: {
      capacity: sum(recordsOf('statement-dates').map(({ capacity }) => Number(capacity))),
      prices: recordsOf('statement-sales') as SettlementSales['prices'],
      holds: recordsOf('statement-holds') as SettlementSales['holds'],
    },
  }
}
