import type { TableColumn } from '#shared/reports/reports'
import { booksText, reportsText } from '../../../ui/text/later'
import { placeInDay } from '../rules/days'
import { columnOf } from '../rules/table'
import { valueText, wholeMoneyText } from '../rules/value-text'
import { type ChartPoint, type ChartSource, pointsOf } from './points'

/** Sales in one hour of a weekday, where Monday is 1. */
export interface HeatCell {
  weekday: number
  hour: number
  value: number
  /** The URL that a click opens. */
  href?: string | undefined
}

interface ChartDescription {
  /** The name of the figure shown, if no page heading identifies it. */
  figure?: string
  /** The text alternative for screen readers. */
  description: string
  /** Formats a value for a bar or an axis. Amounts are shown without cents. */
  text(value: number): string
  /** Formats a value exactly. */
  exact(value: number): string
}

/** Bars, columns or a line. */
export interface Points extends ChartDescription {
  as: 'bars' | 'columns' | 'line'
  points: readonly ChartPoint[]
  /** The highest possible value. The axis ends at this value. */
  most?: number
  /** The index of a point that must be labelled on the axis, such as the first night. */
  anchor?: number
  /** What the labels mean, if they are bare numbers. */
  by?: string
  /** A note saying that the chart omits some rows. */
  cut?: string
}

/** A grid of weekdays and hours. */
export interface Heat extends ChartDescription {
  as: 'heat'
  hours: readonly number[]
  cells: readonly HeatCell[]
}

/** A chart's data, without colours or sizes. */
export type ChartData = Points | Heat

export const cutOf = (data: ChartData) => (data.as === 'heat' ? undefined : data.cut)

/** More bars would not make the chart clearer; the table has all rows. */
const mostBars = 10

/** @returns undefined if there is nothing to draw. */
export function chartOf(source: ChartSource): ChartData | undefined {
  const { name, plan, rows, told } = source
  if (rows.length === 0) return undefined
  const value = columnOf(name, plan.value)
  const exact = (amount: number) => valueText(amount, value.kind, told)
  const text = value.kind === 'money' ? (minor: number) => wholeMoneyText(minor, told.currency) : exact
  const figure = booksText.headings[value.heading]
  if (plan.as === 'heat') return { ...heatOf(source, value, { text, exact }), figure }
  const all = pointsOf(source, value)
  const points = plan.as === 'bars' ? all.slice(0, mostBars) : all
  const described = points.map(point => `${point.label} ${text(point.value ?? 0)}`)
  const description = reportsText.chart.described(figure, described, all.length)
  // A label that is a bare number needs its column's title.
  const [by] = plan.by.map(key => columnOf(name, key)).filter(({ kind }) => kind === 'count')
  const more = {
    ...(value.kind === 'share' && { most: 1 }),
    ...(points.length < all.length && { cut: reportsText.chart.mostOf(points.length, all.length) }),
    ...(by && { by: booksText.headings[by.heading] }),
  }
  return { as: plan.as, figure, points, text, exact, description, ...more }
}

/** A heat map by weekday and hour. The columns run from the first to the last hour with a sale on any day. */
function heatOf(
  { name, rows, told, hrefOf }: ChartSource,
  value: TableColumn,
  texts: Pick<ChartDescription, 'text' | 'exact'>,
): ChartData {
  const weekday = columnOf(name, 'weekday')
  const hour = columnOf(name, 'hour')
  const cells = rows.map(row => ({
    weekday: Number(row[weekday.at]),
    hour: Number(row[hour.at]),
    value: Number(row[value.at]),
    href: hrefOf?.(row),
  }))
  const placeOf = (hourOfDay: number) => placeInDay(hourOfDay, told)
  const places = cells.map(cell => placeOf(cell.hour))
  const hours = Array.from({ length: 24 }, (_, hourOfDay) => hourOfDay)
    .filter(hour => placeOf(hour) >= Math.min(...places) && placeOf(hour) <= Math.max(...places))
    .sort((one, other) => placeOf(one) - placeOf(other))
  const most = cells.reduce((best, cell) => (cell.value > best.value ? cell : best))
  const description = reportsText.chart.busiest(most, texts.exact(most.value))
  return { as: 'heat', hours, cells, ...texts, description }
}
