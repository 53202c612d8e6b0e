import type { ChartData } from './chart-data'

/** Whether any part of the chart is a link. */
export const leadsOn = (data: ChartData) =>
  (data.as === 'heat' ? data.cells : data.points).some(({ href }) => href !== undefined)

/** The link for the clicked bar or cell. For a cell, `value` is its position: the hour, then the zero-based weekday. */
export function hrefAt(data: ChartData, clicked: { dataIndex: number; value?: unknown }): string | undefined {
  if (data.as !== 'heat') return data.points[clicked.dataIndex]?.href
  const [at, day] = Array.isArray(clicked.value) ? clicked.value.map(Number) : []
  if (at === undefined || day === undefined) return undefined
  return data.cells.find(({ hour, weekday }) => hour === data.hours[at] && weekday === day + 1)?.href
}
