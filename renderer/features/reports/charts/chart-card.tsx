import type { ReactNode } from 'react'
import { Card } from '../../../ui/card'
import { FigureName } from '../figure-name'
import { Chart } from './chart'
import type { Points } from './chart-data'

/** In pixels: a chart's height, and the height per bar when there are few bars. */
const chartHeight = 190
const barHeight = 32

/** A chart under the name of its figure. */
export function ChartCard({ chart, aside, note }: { chart: Points; aside?: ReactNode; note?: ReactNode }) {
  const bars = chart.points.length
  const height =
    chart.as === 'bars' ? Math.max(bars * 19, Math.min(chartHeight, bars * barHeight)) : chartHeight
  return (
    <Card className="min-w-0 shrink-0 gap-2 px-4 py-3 print:break-inside-avoid print:shadow-none">
      <header className="flex items-center gap-3">
        <h2 className="shrink-0 text-panel">
          <FigureName name={chart.figure ?? ''} />
        </h2>
        <p className="grow text-ink-faint text-meta">{chart.cut}</p>
        {aside}
      </header>
      {note}
      <Chart data={chart} height={height} />
    </Card>
  )
}
