import { reportsText } from '../../../ui/text/later'
import type { ChartData } from './chart-data'

/** Where the pointer is, as ECharts reports it. */
interface Pointed {
  dataIndex: number
  value: unknown
}

/** The tooltip, built as an element so that event names are never parsed as markup. */
export function tipOf(data: ChartData, params: unknown): HTMLElement {
  const [pointed] = [params].flat() as Pointed[]
  const [name = '', value = '', ...more] = wordsOf(data, pointed)
  const tip = document.createElement('div')
  tip.className = 'grid gap-0.5 rounded-control border border-line bg-surface px-2.5 py-1.5 shadow-floating'
  tip.append(
    line('text-ink-soft text-meta', name),
    line('figures text-ink text-label', value),
    ...more.map(words => line('figures text-ink-faint text-meta', words)),
  )
  return tip
}

function wordsOf(data: ChartData, pointed: Pointed | undefined): string[] {
  if (data.as === 'heat') {
    const [at = 0, day = 0, sold = 0] = [pointed?.value].flat() as number[]
    const hour = data.hours[at] ?? 0
    return [reportsText.chart.hour(day + 1, hour), data.exact(sold)]
  }
  const point = data.points[pointed?.dataIndex ?? 0]
  if (!point) return []
  const { label, value, before, whole, target, note } = point
  return [
    data.by ? `${data.by}: ${label}` : label,
    value === null ? reportsText.chart.notYet : data.exact(value),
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
