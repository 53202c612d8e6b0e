import { columnsOf, type ReportName, type TableColumn } from '#shared/reports/reports'
import { reportsText } from '../../../ui/text/later'
import type { ChartPlan } from '../pages'
import { marked } from '../rules/choices'
import { eachDay } from '../rules/days'
import { columnName, columnOf, type ReportRow, sortRows } from '../rules/table'
import { type ValueFormatContext, valueText, wholeMoneyText } from '../rules/value-text'

/** A chart's data, without colours or sizes. */
export interface Points {
  /** The name of the figure shown. */
  figure: string
  /** The text alternative for screen readers. */
  description: string
  /** Formats a value for a bar or an axis. Amounts are shown without cents. */
  text(value: number): string
  /** Formats a value exactly. */
  exact(value: number): string
  as: 'bars' | 'columns' | 'line'
  points: readonly ChartPoint[]
  /** The highest possible value. The axis ends at this value. */
  most?: number
  /** The index of a point that must be labelled on the axis, such as the first night. */
  anchor?: number
  /** A note saying that the chart omits some rows. */
  cut?: string
}

/** More bars would not make the chart clearer; the table has all rows. */
const mostBars = 10

/** Whether a chart shows the table's first rows, and so does not need the others. */
export const chartsFirstRows = ({ as, of, isRanked }: ChartPlan) => as === 'bars' && !of && !isRanked

/** @returns undefined if there is nothing to draw. */
export function chartOf(source: ChartSource): Points | undefined {
  const { name, plan, rows, told } = source
  if (rows.length === 0) return undefined
  const value = columnOf(name, plan.value)
  const points = pointsOf(source, value)
  const count = plan.as === 'bars' ? (source.count ?? rows.length) : points.length
  const chart = figureChart(plan.as, value, points, told)
  const text = value.kind === 'money' ? (minor: number) => wholeMoneyText(minor, told.currency) : chart.exact
  const described = points.map(point => `${point.label} ${text(point.value ?? 0)}`)
  return {
    ...chart,
    text,
    description: reportsText.chart.described(chart.figure, described, count),
    ...(points.length < count && { cut: reportsText.chart.mostOf(points.length, count) }),
  }
}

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

/** One bar, or one point of a line. */
export interface ChartPoint {
  label: string
  /** Null if not yet known. */
  value: number | null
  /** The value in the comparison series. */
  before?: number | null
  /** The total that the value is a part of. */
  whole?: number
  /** The venue's target for the value. */
  target?: number
  /** An extra line for the tooltip. */
  note?: string
  /** The URL that a click opens. */
  href?: string | undefined
}

/** A chart's points, in row order unless its `plan` specifies otherwise. */
function pointsOf(source: ChartSource, value: TableColumn): ChartPoint[] {
  const { name, plan, rows, told } = source
  const by = plan.by.map(key => columnOf(name, key))
  const [first] = by
  if (plan.as !== 'bars' && first?.kind === 'day') return days(source, first, value)
  const labelOf = labelsOf(name, by, rows, told)
  const whole = plan.of === undefined ? undefined : columnOf(name, plan.of)
  const sorted = whole || plan.isRanked ? sortRows(rows, value, 'descending') : rows
  const shown = plan.as === 'bars' ? sorted.slice(0, mostBars) : sorted
  return shown.map(row => ({
    label: marked(labelOf(row), source.markOf?.(row)),
    value: Number(row[value.at]),
    ...(whole && { whole: Number(row[whole.at]) }),
    ...(source.hrefOf && { href: source.hrefOf(row) }),
  }))
}

/** A day without sales has no row, and is drawn as 0. */
function days({ rows, until, told, hrefOf }: ChartSource, by: TableColumn, value: TableColumn): ChartPoint[] {
  const rowOf = new Map(rows.map(row => [row[by.at], row]))
  return eachDay({ from: String(rows[0]?.[by.at]), until }).map(day => {
    const row = rowOf.get(day)
    return {
      label: valueText(day, 'day', told),
      value: Number(row?.[value.at] ?? 0),
      href: row && hrefOf?.(row),
    }
  })
}

interface ChartSource {
  name: ReportName
  plan: ChartPlan
  rows: readonly ReportRow[]
  /** The number of rows in the report, if `rows` are only the first ones. */
  count?: number | undefined
  /** Returns a label if a row is cancelled, closed or a draft. */
  markOf?(row: ReportRow): string | undefined
  /** The last day shown. */
  until: string
  told: ValueFormatContext
  /** The URL that a row links to. */
  hrefOf?: ((row: ReportRow) => string | undefined) | undefined
}

/**
 * Labels the bars using the columns in which their rows differ. A performance's label always includes its date. A
 * production's label includes its first date if that is its only date, or if another production has the same name.
 */
function labelsOf(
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
