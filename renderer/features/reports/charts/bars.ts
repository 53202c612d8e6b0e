import type { EChartsOption } from 'echarts'
import type { Points } from './chart-data'
import { type ChartTheme, hiddenAxis } from './look'

/** Sizes in pixels: the column of amounts on the right, the gap between elements, and one letter of a name. */
const valueWidth = 84
const gap = 12
const letterWidth = 7
/** The maximum share of the chart's width that names can take up. Longer names are truncated. */
const mostForNames = 0.48

/** A bar chart with names on the left, amounts aligned on the right and the bars in between. */
export function barsOption({ points, text, most }: Points, look: ChartTheme, width: number): EChartsOption {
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
