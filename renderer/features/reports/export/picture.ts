import type { ChartLegendProps } from '../charts/chart'
import type { Points } from '../charts/chart-data'
import { init } from '../charts/echarts'
import { type ChartTheme, readLook } from '../charts/look'
import { optionOf } from '../charts/options'

/** In pixels. Drawn at double resolution for slides and print. */
const size = { width: 1_120, height: 560 }
const headHeight = 72
const margin = 24

/** Renders a chart as a self-contained image that makes sense without its page. */
export function pictureOf(
  data: Points,
  title: string,
  subtitle: string,
  legend?: ChartLegendProps,
): Promise<Blob> {
  const look = readLook()
  const canvas = document.createElement('canvas')
  const chart = init(canvas, undefined, { ...size, renderer: 'canvas', devicePixelRatio: 2 })
  const option = optionOf(data, look, size.width)
  const grid = option.grid as Record<'left' | 'right' | 'top' | 'bottom', number>
  chart.setOption({
    ...option,
    backgroundColor: look.surface,
    title: {
      text: title,
      subtext: subtitle,
      left: margin,
      top: margin,
      padding: 0,
      textStyle: { color: look.ink, fontSize: 18, fontWeight: 600 },
      subtextStyle: { color: look.inkFaint, fontSize: 12 },
    },
    grid: {
      ...grid,
      left: grid.left + margin,
      right: grid.right + margin,
      top: grid.top + headHeight + margin,
      bottom: grid.bottom + margin,
    },
  })
  chart.getZr().flush()
  if (legend) drawLegend(canvas, legend, look)
  return new Promise((resolve, reject) => {
    canvas.toBlob(blob => {
      chart.dispose()
      if (blob) resolve(blob)
      else reject(new Error('The browser made no picture of the chart'))
    }, 'image/png')
  })
}

/** Draws a legend under the subtitle, with a colour swatch for each series. */
function drawLegend(canvas: HTMLCanvasElement, legend: ChartLegendProps, look: ChartTheme): void {
  const pen = canvas.getContext('2d')
  if (!pen) return
  const scale = canvas.width / size.width
  pen.setTransform(scale, 0, 0, scale, margin * scale, (margin + headHeight - 16) * scale)
  pen.font = `12px ${look.font}`
  pen.textAlign = 'left'
  pen.textBaseline = 'middle'
  const series = [
    [legend.now, look.accent],
    [legend.before, look.before],
    [legend.target, look.target],
  ] as const
  for (const [name, colour] of series) {
    if (!name) continue
    pen.fillStyle = colour
    pen.fillRect(0, -5, 10, 10)
    pen.fillStyle = look.inkFaint
    pen.fillText(name, 16, 0)
    pen.translate(pen.measureText(name).width + 32, 0)
  }
}
