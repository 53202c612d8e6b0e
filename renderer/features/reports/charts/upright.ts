import type { EChartsOption } from 'echarts'
import type { Points } from './chart-data'
import type { ChartTheme } from './look'
import type { ChartPoint } from './points'

const labelsAroundAnchor = 6

/** Column and line charts: the categories run from left to right. */
export function uprightOption({ as, points, text, most, anchor }: Points, look: ChartTheme): EChartsOption {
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
