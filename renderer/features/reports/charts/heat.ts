import type { EChartsOption } from 'echarts'
import { booksText } from '../../../ui/text/later'
import type { Heat } from './chart-data'
import { type ChartTheme, hiddenAxis } from './look'

/** Weekdays are rows and hours are columns. The higher the sales, the more a cell contrasts with the background. */
export function heatOption({ cells, hours }: Heat, look: ChartTheme): EChartsOption {
  const most = Math.max(1, ...cells.map(({ value }) => value))
  const sold = new Map(cells.map(({ weekday, hour, value }) => [`${weekday} ${hour}`, value]))
  const all = booksText.weekdays.flatMap((_, day) =>
    hours.map((hour, at) => {
      const value = sold.get(`${day + 1} ${hour}`) ?? 0
      const empty = { visualMap: false, itemStyle: { color: look.none } }
      return { value: [at, day, value], ...(value === 0 && empty) }
    }),
  )
  const axis = { ...hiddenAxis, type: 'category' } as const
  return {
    grid: { left: 36, right: 0, top: 0, bottom: 20, outerBoundsMode: 'none' },
    xAxis: { ...axis, data: hours.map(String), axisLabel: { color: look.inkFaint, fontSize: 11 } },
    yAxis: {
      ...axis,
      inverse: true,
      data: [...booksText.weekdays],
      axisLabel: { align: 'left', margin: 36, color: look.inkSoft, interval: 0 },
    },
    visualMap: { show: false, min: 0, max: most, inRange: { color: [...look.steps] } },
    series: [
      {
        type: 'heatmap',
        data: all,
        itemStyle: { borderColor: look.surface, borderWidth: 2, borderRadius: 4 },
        emphasis: { itemStyle: { borderColor: look.ink } },
      },
    ],
  }
}
