import { Card } from '../../../ui/card'
import { runsText } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { figureChart } from '../production/figure-chart'
import { figureName } from '../production/figure-field'
import { RunFrame } from '../production/run-frame'
import { ordersOf } from '../production/runs'
import { useRun } from '../production/use-run'
import { columnOf, type ReportRow } from '../rules/table'
import { valueText } from '../rules/value-text'
import { rowsOf, useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'
import { demandIn } from './demand'

export const ZonesPage = () => <PricesPage name="run-zones" by="zone" />
export const PriceTypesPage = () => <PricesPage name="run-prices" by="priceName" />
export const WeekdaysPage = () => <PricesPage name="run-weekdays" by="playsOn" />

/** In pixels. */
const barHeight = 32

/**
 * A run's share sold and average price, side by side.
 * @param by the column that labels a row, which is also the filter field used to find its orders
 */
function PricesPage({ name, by }: { name: keyof typeof runsText.by; by: 'zone' | 'priceName' | 'playsOn' }) {
  const chosen = useRun()
  const { run, told, about } = chosen
  const { day: today } = useVenueMoment()
  const read = useReports(about(run, name))
  const rows = rowsOf(read.pages?.[0], name)
  const { at, kind } = columnOf(name, by)
  const labelOf = (row: ReportRow) => valueText(row[at] ?? null, kind, told)
  const hrefOf = (row: ReportRow) => run && ordersOf(run, { [by]: row[at] })
  const charts = ['full', 'average'].map(key => {
    const column = columnOf(name, key)
    const points = rows.map(row => ({
      label: labelOf(row),
      value: row[column.at] === null ? null : Number(row[column.at]),
      ...(column.kind === 'share' && { whole: 1 }),
      href: hrefOf(row),
    }))
    return {
      title: runsText.by[name](figureName(name, key)),
      data: figureChart('bars', column, points, told),
    }
  })
  return (
    <RunFrame {...{ name, chosen, read, hrefOf }} chart={charts[0]?.data}>
      {name !== 'run-prices' && (
        <p className="shrink-0 rounded-card bg-accent-soft px-4 py-2.5">
          {demandIn(name, rows, labelOf, run && run.lastNight < today)}
        </p>
      )}
      <div className="grid shrink-0 grid-cols-2 gap-2.5">
        {charts.map(({ title, data }) => (
          <Card key={title} title={title} className="min-w-0 print:break-inside-avoid print:shadow-none">
            <div className="px-4 py-2.5">
              <Chart data={data} height={rows.length * barHeight} />
            </div>
          </Card>
        ))}
      </div>
    </RunFrame>
  )
}
