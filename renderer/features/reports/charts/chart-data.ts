import { reportsText } from '../../../ui/text/later'
import { columnName, columnOf } from '../rules/table'
import { valueText, wholeMoneyText } from '../rules/value-text'
import { type ChartPoint, type ChartSource, pointsOf } from './points'

/** A chart's data, without colours or sizes. */
export interface Points {
  /** The name of the figure shown, if no page heading identifies it. */
  figure?: string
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

/** @returns undefined if there is nothing to draw. */
export function chartOf(source: ChartSource): Points | undefined {
  const { name, plan, rows, told } = source
  if (rows.length === 0) return undefined
  const value = columnOf(name, plan.value)
  const exact = (amount: number) => valueText(amount, value.kind, told)
  const text = value.kind === 'money' ? (minor: number) => wholeMoneyText(minor, told.currency) : exact
  const figure = columnName(value)
  const all = pointsOf(source, value)
  const points = plan.as === 'bars' ? all.slice(0, mostBars) : all
  const described = points.map(point => `${point.label} ${text(point.value ?? 0)}`)
  const description = reportsText.chart.described(figure, described, all.length)
  const more = {
    ...(value.kind === 'share' && { most: 1 }),
    ...(points.length < all.length && { cut: reportsText.chart.mostOf(points.length, all.length) }),
  }
  return { as: plan.as, figure, points, text, exact, description, ...more }
}
