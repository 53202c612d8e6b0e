import type { EChartsType } from 'echarts/core'
import { memo, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { Card } from '../../../ui/card'
import { classes } from '../../../ui/classes'
import { reportsText } from '../../../ui/text/later'
import { useIsPrinting } from '../../../ui/use-printing'
import { FigureName } from '../figure-name'
import type { Points } from './chart-data'
import { init } from './echarts'
import { useLook } from './look'
import { notesOf, optionOf, pointText } from './options'

/** The browser lays a page out for printing without waiting for scripts, so CSS scales the existing chart to fit. */
const onPaper = classes(
  'print:h-auto! print:[&>div]:h-auto! print:[&>div]:w-full!',
  'print:[&_svg]:static! print:[&_svg]:h-auto print:[&_svg]:w-full',
)

/** The printed width of a wide chart, in pixels. An A4 page fits 668, so the text shrinks a little but stays readable. */
const paperWidth = 800

/** A chart that fills the available width. A click opens the rows behind a point, and screen readers get a table. */
export function Chart({ data, height }: { data: Points; height: number }) {
  const box = useRef<HTMLDivElement>(null)
  const [chart, setChart] = useState<EChartsType>()
  const [width, setWidth] = useState(0)
  const look = useLook()
  const isPrinting = useIsPrinting()
  const [, navigate] = useLocation()

  useLayoutEffect(() => {
    if (!box.current) return
    const made = init(box.current, undefined, { renderer: 'svg' })
    const size = new ResizeObserver(() => setWidth(box.current?.clientWidth ?? 0))
    size.observe(box.current)
    setChart(made)
    setWidth(made.getWidth())
    return () => {
      size.disconnect()
      made.dispose()
    }
  }, [])
  useLayoutEffect(() => {
    if (!chart || chart.isDisposed()) return
    const drawn = isPrinting ? Math.min(width, paperWidth) : width
    // Resize only when needed, because resizing forces a layout and redraws the old chart.
    if (chart.getWidth() !== drawn || chart.getHeight() !== height) chart.resize({ width: drawn, height })
    chart.setOption(optionOf(data, look, drawn), { notMerge: true })
    chart.getZr().flush()
    // The viewBox lets the chart scale for printing.
    box.current?.querySelector('svg')?.setAttribute('viewBox', `0 0 ${drawn} ${height}`)
  }, [chart, data, look, width, height, isPrinting])

  // Keyboard users get the same links in the table below.
  useEffect(() => {
    if (!chart || chart.isDisposed()) return
    // A line or a short bar is hard to hit, so a point's whole column or row is clickable.
    const open = ({ offsetX, offsetY }: { offsetX: number; offsetY: number }) => {
      const value = chart.convertFromPixel({ seriesIndex: 0 }, [offsetX, offsetY])
      const href = data.points[value[data.as === 'bars' ? 1 : 0] ?? -1]?.href
      if (href !== undefined) navigate(href)
    }
    chart.getZr().on('click', open)
    return () => {
      if (!chart.isDisposed()) chart.getZr().off('click', open)
    }
  }, [chart, data, navigate])

  return (
    <div className="relative min-w-0">
      <div
        ref={box}
        role="img"
        aria-label={data.description}
        className={classes(
          'min-w-0',
          onPaper,
          data.points.some(({ href }) => href) ? '[&>div]:cursor-pointer!' : '[&>div]:cursor-default!',
        )}
        style={{ height }}
      />
      <ChartTable data={data} />
    </div>
  )
}

/** Laying out a table of five years' days takes longer than the rest of the page, so a long one starts collapsed. */
const mostInOpenTable = 100

/** A chart's points for screen readers, with everything that its tooltips say. */
const ChartTable = memo(({ data }: { data: Points }) => {
  const [isOpen, setOpen] = useState(false)
  const isLong = data.points.length > mostInOpenTable
  const name = reportsText.chart.table(data.figure)
  return (
    <div className="sr-only select-none print:hidden">
      {/* It is invisible, so it must not be a tab stop. Screen readers reach it with their own cursor. */}
      {isLong && (
        <button type="button" tabIndex={-1} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {name}
        </button>
      )}
      {(isOpen || !isLong) && (
        <table aria-label={name}>
          <tbody>
            {[...data.points.entries()].map(([n, point]) => (
              <tr key={n}>
                <th scope="row">{point.label}</th>
                <td>{[pointText(data, point), ...notesOf(data, point)].join(', ')}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  )
})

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
          <FigureName name={chart.figure} />
        </h2>
        <p className="grow text-ink-faint text-meta">{chart.cut}</p>
        {aside}
      </header>
      {note}
      <Chart data={chart} height={height} />
    </Card>
  )
}

/** The names of the main series and of the comparison series. */
export interface ChartLegendProps {
  now: string
  before: string
  target?: string | undefined
}

export function Legend({ now, before, target }: ChartLegendProps) {
  return (
    <p className="flex min-w-0 items-center gap-1.5 text-ink-faint text-meta [print-color-adjust:exact]">
      <span aria-hidden className="size-2.5 shrink-0 rounded-[3px] bg-accent-fill" />
      <span className="truncate print:whitespace-normal">{now}</span>
      <span aria-hidden className="ml-1.5 size-2.5 shrink-0 rounded-[3px] bg-line-control" />
      <span className="truncate print:whitespace-normal">{before}</span>
      {target && (
        <>
          <span aria-hidden className="ml-1.5 size-2.5 shrink-0 rounded-[3px] bg-ok" />
          {target}
        </>
      )}
    </p>
  )
}
