import { useMemo } from 'react'
import { Link } from 'wouter'
import type { ReportPage } from '#shared/reports/contract'
import type { ReportName } from '#shared/reports/reports'
import { Card } from '../../../ui/card'
import { reportsText } from '../../../ui/text/later'
import { Chart } from '../charts/chart'
import { chartOf } from '../charts/chart-data'
import { Legend, type LegendProps } from '../charts/legend'
import { type ChartPlan, pathOf } from '../pages'
import type { Telling } from '../rules/value-text'
import { rowsOf } from '../use-reports'

export interface OverviewChartsProps {
  now: ReportPage
  earlier: ReportPage | undefined
  /** The names of both periods. */
  names: LegendProps | undefined
  lately: ReportPage
  today: string
  told: Telling
}

const text = reportsText.cards
/** Pixels */
const chartHeight = 152
const types = { as: 'bars', by: ['type'], value: 'gross' } as const
const days = { as: 'line', by: ['day'], value: 'gross' } as const
const hours = { as: 'heat', by: ['hour'], value: 'tickets' } as const

/** Charts of what sells, the recent trend, and the counter's busy hours. Each links to its full report. */
export function OverviewCharts({ now, earlier, names, lately, ...rest }: OverviewChartsProps) {
  return (
    <div className="grid shrink-0 grid-cols-3 gap-2.5 print:mb-4">
      <ChartCard
        name="by-event-type"
        title={text.types}
        plan={types}
        {...rest}
        page={now}
        before={earlier}
        legend={names}
      />
      <ChartCard name="by-day" title={text.days} plan={days} {...rest} page={lately} />
      <ChartCard name="by-hour" title={text.hours} plan={hours} {...rest} page={lately} />
    </div>
  )
}

interface ChartCardProps {
  name: ReportName
  title: string
  plan: ChartPlan
  page: ReportPage
  before?: ReportPage | undefined
  legend?: LegendProps | undefined
  today: string
  told: Telling
}

function ChartCard({ name, title, plan, page, before, legend, today, told }: ChartCardProps) {
  const data = useMemo(() => {
    const earlier = before && rowsOf(before, name)
    return chartOf({ name, plan, rows: rowsOf(page, name), before: earlier, until: today, told })
  }, [name, plan, page, before, today, told])
  return (
    <Card className="min-w-0 print:break-inside-avoid print:shadow-none">
      <header className="flex flex-wrap items-center justify-between gap-x-3 px-3.5 pt-2.5">
        <h2 className="truncate text-panel">
          <Link href={pathOf(name)} className="rounded-key hover:text-accent hover:underline">
            {title}
          </Link>
        </h2>
        {legend && <Legend {...legend} />}
      </header>
      <div className="p-3.5 pt-2.5">
        {data ? (
          <Chart data={data} height={chartHeight} />
        ) : (
          <p className="grid place-content-center text-ink-faint" style={{ height: chartHeight }}>
            {reportsText.empty.title}
          </p>
        )}
      </div>
    </Card>
  )
}
