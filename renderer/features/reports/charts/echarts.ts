/** The parts of Apache ECharts that the reports use. The rest is not loaded. */
import { BarChart, LineChart } from 'echarts/charts'
import { GridComponent, TitleComponent, TooltipComponent } from 'echarts/components'
import { init, use } from 'echarts/core'
import { CanvasRenderer, SVGRenderer } from 'echarts/renderers'

use([BarChart, LineChart])
use([GridComponent, TitleComponent, TooltipComponent])
use([CanvasRenderer, SVGRenderer])

export { init }
