import type { TableColumn } from '#shared/reports/reports'
import { reportsText } from '../../../ui/text/later'
import type { Points } from '../charts/chart-data'
import { columnName } from '../rules/table'
import { type ValueFormatContext, valueText, wholeMoneyText } from '../rules/value-text'

/** Charts one report column without omitting any points. Bars include cents because they show prices. */
export function figureChart(
  as: Points['as'],
  column: TableColumn,
  points: Points['points'],
  told: ValueFormatContext,
): Points {
  const { kind } = column
  const exact = (value: number) => valueText(value, kind, told)
  const text =
    kind === 'money' && as !== 'bars' ? (minor: number) => wholeMoneyText(minor, told.currency) : exact
  const known = points.filter(({ value }) => value !== null)
  const spoken = (as === 'line' ? known.slice(-1) : known).map(
    point => `${point.label} ${exact(point.value ?? 0)}`,
  )
  const figure = columnName(column)
  const description = reportsText.chart.described(figure, spoken, spoken.length)
  return { as, figure, points, text, exact, description, ...(kind === 'share' && { most: 1 }) }
}
