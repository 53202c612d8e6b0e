import type { EChartsOption } from 'echarts'
import { reportsText } from '../../../ui/text/later'
import type { ChartPoint, Points } from './chart-data'
import type { ChartTheme } from './look'

/** @param width the chart's width in pixels, including the space for the names */
export function optionOf(data: Points, look: ChartTheme, width: number): EChartsOption {
  return {
    // The figures refresh every few seconds, so an animated chart would never be still.
    animation: false,
    textStyle: { fontFamily: look.font, fontSize: 12, color: look.inkSoft },
    tooltip: {
      ...tooltipLook,
      trigger: 'axis',
      axisPointer: { type: data.as === 'line' ? 'line' : 'none', lineStyle: { color: look.before } },
      formatter: (params: unknown) => tipOf(data, params),
    },
    ...(data.as === 'bars' ? barsOption(data, look, width) : uprightOption(data, look)),
  }
}

/** Styled with the page's classes, because the content security policy forbids inline style text. */
const tooltipLook = {
  className: 'chart-tip',
  confine: true,
  transitionDuration: 0,
  padding: 0,
  borderWidth: 0,
  backgroundColor: 'transparent',
  extraCssText: 'box-shadow:none',
}

/** Sizes in pixels: the column of amounts on the right, the gap between elements, and one letter of a name. */
const valueWidth = 84
const gap = 12
const letterWidth = 7
/** The maximum share of the chart's width that names can take up. Longer names are truncated. */
const mostForNames = 0.48

/** An axis that shows only its labels. */
const hiddenAxis = { axisLine: { show: false }, axisTick: { show: false }, splitLine: { show: false } }

/** A bar chart with names on the left, amounts aligned on the right and the bars in between. */
function barsOption({ points, text, most }: Points, look: ChartTheme, width: number): EChartsOption {
  const longest = Math.max(...points.map(({ label }) => label.length))
  const nameWidth = Math.round(Math.min(width * mostForNames, (longest + 2) * letterWidth))
  const names = { type: 'category', inverse: true, ...hiddenAxis } as const
  const isPart = points.some(({ whole }) => whole !== undefined)
  return {
    grid: { left: nameWidth + gap, right: valueWidth + gap, top: 0, bottom: 0, outerBoundsMode: 'none' },
    xAxis: { type: 'value', show: false, min: ({ min }) => Math.min(0, min), ...(most && { max: most }) },
    yAxis: [
      {
        ...names,
        data: points.map(({ label }) => label),
        axisLabel: {
          interval: 0,
          align: 'left',
          margin: nameWidth + gap,
          color: look.inkSoft,
          width: nameWidth,
          overflow: 'truncate',
        },
      },
      {
        ...names,
        data: points.map(({ value }) => (value === null ? '–' : text(value))),
        position: 'right',
        axisLabel: {
          interval: 0,
          align: 'right',
          margin: valueWidth + gap,
          color: look.ink,
          fontWeight: 600,
        },
      },
    ],
    series: [
      {
        type: 'bar',
        data: points.map(({ value }) => value),
        barMaxWidth: 16,
        barGap: '-100%',
        barCategoryGap: '24%',
        itemStyle: { color: look.accent, borderRadius: 3 },
      },
      ...(isPart
        ? [
            {
              type: 'bar' as const,
              data: points.map(({ whole }) => whole ?? 0),
              barMaxWidth: 16,
              barGap: '-100%',
              z: 1,
              itemStyle: { color: look.line, borderRadius: 3 },
            },
          ]
        : []),
    ],
  }
}

const labelsAroundAnchor = 6

/** Column and line charts: the categories run from left to right. */
function uprightOption({ as, points, text, most, anchor }: Points, look: ChartTheme): EChartsOption {
  const now = points.map(({ value }) => value)
  const step = Math.ceil(points.length / labelsAroundAnchor)
  // With no data, the axis would use fractional ticks that all display as zero.
  const isFlat = !most && points.every(({ value, before, target }) => !value && !before && !target)
  return {
    grid: {
      left: 4,
      right: 4,
      top: 12,
      bottom: 4,
      outerBoundsMode: 'same',
      outerBoundsContain: 'axisLabel',
    },
    xAxis: {
      type: 'category',
      data: points.map(({ label }) => label),
      boundaryGap: as === 'columns',
      axisTick: { show: false },
      axisLine: { lineStyle: { color: look.line } },
      axisLabel: {
        color: look.inkFaint,
        hideOverlap: true,
        ...(anchor === undefined
          ? as === 'line' && { alignMinLabel: 'left', alignMaxLabel: 'right' }
          : { interval: (index: number) => (index - anchor) % step === 0 }),
      },
    },
    yAxis: {
      type: 'value',
      splitNumber: 3,
      ...(most && { max: most, interval: most / 4 }),
      splitLine: { lineStyle: { color: look.line } },
      axisLabel: {
        color: look.inkFaint,
        formatter: (value: number) => (isFlat && value !== 0 ? '' : text(value)),
      },
    },
    series: as === 'columns' ? [columns(now, look)] : lines(points, now, look),
  }
}

type ChartValues = readonly (number | null)[]

const columns = (data: ChartValues, look: ChartTheme) => ({
  type: 'bar' as const,
  data: [...data],
  barMaxWidth: 32,
  // Hundreds of columns are drawn as one shape, and in one go.
  large: true,
  progressive: 0,
  itemStyle: { color: look.accent, borderRadius: [3, 3, 0, 0] },
})

/** The comparison line is dashed and the target line is dotted, so that they can be told apart without colour. */
function lines(points: readonly ChartPoint[], now: ChartValues, look: ChartTheme) {
  const line = {
    type: 'line',
    symbolSize: 7,
    showSymbol: now.filter(value => value !== null).length === 1,
  } as const
  const beside = (key: 'before' | 'target', type: 'dashed' | 'dotted') => ({
    ...line,
    data: points.map(point => point[key] ?? null),
    itemStyle: { color: look[key] },
    lineStyle: { color: look[key], width: 1.5, type },
  })
  return [
    {
      ...line,
      data: [...now],
      areaStyle: { color: look.accent, opacity: 0.08 },
      lineStyle: { color: look.accent, width: 2 },
      itemStyle: { color: look.accent },
    },
    ...[beside('before', 'dashed'), beside('target', 'dotted')].filter(({ data }) =>
      data.some(value => value !== null),
    ),
  ]
}

/** The tooltip, built as an element so that event names are never parsed as markup. */
function tipOf(data: Points, params: unknown): HTMLElement | string {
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
