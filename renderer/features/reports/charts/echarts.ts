/** The parts of Apache ECharts that the reports use. The rest is not loaded. */
import { BarChart, HeatmapChart, LineChart } from 'echarts/charts'
import { GridComponent, TitleComponent, TooltipComponent, VisualMapComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { CanvasRenderer, SVGRenderer } from 'echarts/renderers'

use([BarChart, HeatmapChart, LineChart])
use([GridComponent, TitleComponent, TooltipComponent, VisualMapComponent])
use([CanvasRenderer, SVGRenderer])

export { init }
