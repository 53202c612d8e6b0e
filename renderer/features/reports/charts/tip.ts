import { reportsText } from '../../../ui/text/later'
import type { Points } from './chart-data'
import type { ChartPoint } from './points'

/** The tooltip, built as an element so that event names are never parsed as markup. */
export function tipOf(data: Points, params: unknown): HTMLElement | string {
  const [pointed] = [params].flat() as { dataIndex: number }[]
  const point = data.points[pointed?.dataIndex ?? 0]
  if (!point) return ''
  const tip = document.createElement('div')
  tip.className = 'grid gap-0.5 rounded-control border border-line bg-surface px-2.5 py-1.5 shadow-floating'
  tip.append(
    line('text-ink-soft text-meta', point.label),
    line('figures text-ink text-label', pointText(data, point)),
    ...notesOf(data, point).map(words => line('figures text-ink-faint text-meta', words)),
    line('text-accent text-meta empty:hidden', point.href ? reportsText.chart.opens : ''),
  )
  return tip
}

export const pointText = (data: Points, { value }: ChartPoint) =>
  value === null ? reportsText.chart.notYet : data.exact(value)

/** What there is to say about a point besides its value. */
export function notesOf(data: Points, { before, whole, target, note }: ChartPoint): string[] {
  return [
    ...(note ? [note] : []),
    ...(target === undefined ? [] : [reportsText.target.of(data.exact(target))]),
    ...(whole === undefined ? [] : [reportsText.chart.of(data.exact(whole))]),
    ...(typeof before === 'number' ? [reportsText.chart.before(data.exact(before))] : []),
  ]
}

function line(className: string, text: string): HTMLElement {
  const element = document.createElement('span')
  element.className = className
  element.textContent = text
  return element
}
