import { ChartCard } from '../charts/chart-card'
import { useOpenPage } from '../open-page'
import { figureChart } from '../production/figure-chart'
import { RunFrame } from '../production/run-frame'
import { ordersOf } from '../production/runs'
import { useRun } from '../production/use-run'
import { columnOf, type ReportRow } from '../rules/table'
import { valueText } from '../rules/value-text'
import { rowsOf, useReports } from '../use-reports'
import { useVenueMoment } from '../use-venue'
import { demandIn } from './demand'

/** The report at each path, and the column that labels its rows, which is also the filter for their orders. */
const groupings = {
  prices: ['run-zones', 'zone'],
  'price-types': ['run-prices', 'priceName'],
  weekdays: ['run-weekdays', 'playsOn'],
} as const

/** A run's share sold and average price, side by side. */
export function PricesPage() {
  const [name, by] = groupings[useOpenPage().path as keyof typeof groupings]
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
    return figureChart('bars', column, points, told)
  })
  return (
    <RunFrame {...{ name, chosen, read, hrefOf }} chart={charts[0]}>
      {name !== 'run-prices' && (
        <p className="shrink-0 rounded-card bg-accent-soft px-4 py-2.5">
          {demandIn(name, rows, labelOf, run && run.lastNight < today)}
        </p>
      )}
      <div className="grid shrink-0 grid-cols-2 gap-3">
        {charts.map(chart => (
          <ChartCard key={chart.figure} chart={chart} />
        ))}
      </div>
    </RunFrame>
  )
}
