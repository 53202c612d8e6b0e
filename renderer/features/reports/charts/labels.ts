import { columnsOf, type ReportName, type TableColumn } from '#shared/reports/reports'
import type { ReportRow } from '../rules/table'
import { type ValueFormatContext, valueText } from '../rules/value-text'

/**
 * Labels the bars using the columns in which their rows differ. A performance's label always includes its date. A
 * production's label includes its first date if that is its only date, or if another production has the same name.
 */
export function labelsOf(
  name: ReportName,
  by: readonly TableColumn[],
  rows: readonly ReportRow[],
  told: ValueFormatContext,
) {
  const places = new Map(columnsOf(name).map(({ key, at }) => [key, at]))
  const of = (row: ReportRow | undefined, key: string) => row?.[places.get(key) ?? -1] ?? null
  const differs = (key: string) => rows.some(row => of(row, key) !== of(rows[0], key))
  const differing = by.filter(({ key }) =>
    key === 'production' || key === 'first'
      ? differs('productionId')
      : differs(key) || (key === 'starts' && differs('event')),
  )
  const lastOfName = new Map(rows.map(row => [of(row, 'production'), of(row, 'productionId')]))
  const shared = new Set(
    rows
      .filter(row => lastOfName.get(of(row, 'production')) !== of(row, 'productionId'))
      .map(row => of(row, 'production')),
  )
  return (row: ReportRow) =>
    (differing.length > 0 ? differing : by)
      .filter(({ key }) => key !== 'first' || of(row, 'dates') === 1 || shared.has(of(row, 'production')))
      .map(({ key, kind }) => valueText(of(row, key), kind, told))
      .join(', ')
}
