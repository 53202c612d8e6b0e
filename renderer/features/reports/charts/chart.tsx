import type { EChartsType } from 'echarts/core'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { classes } from '../../../ui/classes'
import { useIsPrinting } from '../../../ui/use-printing'
import type { Points } from './chart-data'
import { ChartTable } from './chart-table'
import { init } from './echarts'
import { useLook } from './look'
import { optionOf } from './options'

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
