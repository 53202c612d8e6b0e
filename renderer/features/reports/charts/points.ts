import type { ReportName, TableColumn } from '#shared/reports/reports'
import type { ChartPlan } from '../pages'
import { marked } from '../rules/choices'
import { eachDay } from '../rules/days'
import { columnOf, type ReportRow, sortRows } from '../rules/table'
import { type ValueFormatContext, valueText } from '../rules/value-text'
import { labelsOf } from './labels'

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
export function pointsOf(source: ChartSource, value: TableColumn): ChartPoint[] {
  const { name, plan, rows, told } = source
  const by = plan.by.map(key => columnOf(name, key))
  const [first] = by
  if (plan.as !== 'bars' && first?.kind === 'day') return days(source, first, value)
  const labelOf = labelsOf(name, by, rows, told)
  const whole = plan.of === undefined ? undefined : columnOf(name, plan.of)
  const shown = whole || plan.isRanked ? sortRows(rows, value, 'descending') : rows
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

export interface ChartSource {
  name: ReportName
  plan: ChartPlan
  rows: readonly ReportRow[]
  /** Returns a label if a row is cancelled, closed or a draft. */
  markOf?(row: ReportRow): string | undefined
  /** The last day shown. */
  until: string
  told: ValueFormatContext
  /** The URL that a row links to. */
  hrefOf?: ((row: ReportRow) => string | undefined) | undefined
}
