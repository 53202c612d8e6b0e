import type { EChartsOption } from 'echarts'
import { barsOption } from './bars'
import type { Points } from './chart-data'
import type { ChartTheme } from './look'
import { tipOf } from './tip'
import { uprightOption } from './upright'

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
