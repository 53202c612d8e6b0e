import type { EChartsOption } from 'echarts'
import { barsOption } from './bars'
import type { ChartData } from './chart-data'
import { heatOption } from './heat'
import type { ChartTheme } from './look'
import { tipOf } from './tip'
import { uprightOption } from './upright'

/** @param width the chart's width in pixels, including the space for the names */
export function optionOf(data: ChartData, look: ChartTheme, width: number): EChartsOption {
  return {
    // The figures refresh every few seconds, so an animated chart would never be still.
    animation: false,
    textStyle: { fontFamily: look.font, fontSize: 12, color: look.inkSoft },
    tooltip: {
      ...tooltipLook,
      trigger: data.as === 'heat' ? 'item' : 'axis',
      axisPointer: { type: data.as === 'line' ? 'line' : 'none', lineStyle: { color: look.before } },
      formatter: (params: unknown) => tipOf(data, params),
    },
    ...drawnOption(data, look, width),
  }
}

function drawnOption(data: ChartData, look: ChartTheme, width: number): EChartsOption {
  if (data.as === 'heat') return heatOption(data, look)
  return data.as === 'bars' ? barsOption(data, look, width) : uprightOption(data, look)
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
